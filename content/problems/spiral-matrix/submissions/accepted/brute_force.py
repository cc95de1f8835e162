class Solution:
    def spiral_order(self, matrix: list[list[int]]) -> list[int]:
        order = []
        rest = matrix
        while rest:
            order.extend(rest[0])
            # Counterclockwise, so that the last column becomes the first row.
            rest = list(zip(*rest[1:]))[::-1]
        return order

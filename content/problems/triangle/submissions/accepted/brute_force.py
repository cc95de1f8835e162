class Solution:
    def minimum_total(self, triangle: list[list[int]]) -> int:
        def walk(row: int, j: int, total: int) -> int:
            if row == len(triangle):
                return total
            total += triangle[row][j]
            return min(walk(row + 1, j, total), walk(row + 1, j + 1, total))

        return walk(0, 0, 0)

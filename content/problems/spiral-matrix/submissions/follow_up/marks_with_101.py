# Marks visited elements with 101.
class Solution:
    def spiral_order(self, matrix: list[list[int]]) -> list[int]:
        order = []
        row, column, down, right = 0, 0, 0, 1
        for _ in range(len(matrix) * len(matrix[0])):
            order.append(matrix[row][column])
            matrix[row][column] = 101
            if matrix[(row + down) % len(matrix)][(column + right) % len(matrix[0])] == 101:
                down, right = right, -down
            row, column = row + down, column + right
        return order

# Wrong: treats elements that equal 0 as already visited.
class Solution:
    def spiral_order(self, matrix: list[list[int]]) -> list[int]:
        rows, columns = len(matrix), len(matrix[0])
        order = []
        row, column, down, right = 0, 0, 0, 1
        for _ in range(rows * columns):
            order.append(matrix[row][column])
            matrix[row][column] = 0
            i, j = row + down, column + right
            if not (0 <= i < rows and 0 <= j < columns) or matrix[i][j] == 0:
                down, right = right, -down
            row = min(max(row + down, 0), rows - 1)
            column = min(max(column + right, 0), columns - 1)
        return order

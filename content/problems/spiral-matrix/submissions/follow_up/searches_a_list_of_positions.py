# Follow-up: keeps the visited positions in a list and searches it before each step: n² steps.
class Solution:
    def spiral_order(self, matrix: list[list[int]]) -> list[int]:
        rows, columns = len(matrix), len(matrix[0])
        order = []
        visited = []
        row, column, down, right = 0, 0, 0, 1
        while len(order) < rows * columns:
            order.append(matrix[row][column])
            visited.append((row, column))
            i, j = row + down, column + right
            if not (0 <= i < rows and 0 <= j < columns) or (i, j) in visited:
                down, right = right, -down
            row, column = row + down, column + right
        return order

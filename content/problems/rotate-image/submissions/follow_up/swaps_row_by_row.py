# Follow-up: reverses the order of the rows by swapping neighbors, pixel by pixel: s³ steps for s rows.
class Solution:
    def rotate(self, matrix: list[list[int]]) -> None:
        side = len(matrix)
        for last in reversed(range(side)):
            for row in range(last):
                for column in range(side):
                    matrix[row][column], matrix[row + 1][column] = matrix[row + 1][column], matrix[row][column]
        for row in range(side):
            for column in range(row):
                matrix[row][column], matrix[column][row] = matrix[column][row], matrix[row][column]

# Wrong: overwrites pixels before it has moved them.
class Solution:
    def rotate(self, matrix: list[list[int]]) -> None:
        last = len(matrix) - 1
        for row in range(len(matrix)):
            for column in range(len(matrix)):
                matrix[column][last - row] = matrix[row][column]

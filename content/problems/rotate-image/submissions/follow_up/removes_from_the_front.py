# Follow-up: removes each pixel from the front of a list, which moves all the others: n² steps.
class Solution:
    def rotate(self, matrix: list[list[int]]) -> None:
        pixels = [pixel for row in matrix for pixel in row]
        for column in reversed(range(len(matrix))):
            for row in range(len(matrix)):
                matrix[row][column] = pixels.pop(0)

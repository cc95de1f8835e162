# Too much memory: copies all pixels into a list. It is also too slow for the largest follow-up.
class Solution:
    def rotate(self, matrix: list[list[int]]) -> None:
        pixels = [pixel for row in matrix for pixel in row]
        for column in reversed(range(len(matrix))):
            for row in range(len(matrix)):
                matrix[row][column] = pixels.pop(0)

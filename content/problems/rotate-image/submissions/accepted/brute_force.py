class Solution:
    def rotate(self, matrix: list[list[int]]) -> None:
        side = len(matrix)
        rotated = [[0] * side for _ in range(side)]
        for row in range(side):
            for column in range(side):
                rotated[column][side - 1 - row] = matrix[row][column]
        matrix[:] = rotated

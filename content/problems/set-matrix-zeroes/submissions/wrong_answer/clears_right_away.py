# Wrong: treats the zeros it writes as original zeros, so it clears too much.
class Solution:
    def set_zeroes(self, matrix: list[list[int]]) -> None:
        for i, row in enumerate(matrix):
            for j in range(len(row)):
                if row[j] == 0:
                    for other in matrix:
                        other[j] = 0
                    matrix[i][:] = [0] * len(row)

class Solution:
    def set_zeroes(self, matrix: list[list[int]]) -> None:
        original = [row.copy() for row in matrix]
        for i in range(len(matrix)):
            for j in range(len(matrix[i])):
                if 0 in original[i] or any(row[j] == 0 for row in original):
                    matrix[i][j] = 0

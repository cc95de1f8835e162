# Wrong: takes the number of rows for the length of a row, which only works for a square matrix.
class Solution:
    def search_matrix(self, matrix: list[list[int]], target: int) -> bool:
        for row in matrix:
            if target <= row[-1]:
                return target in row[: len(matrix)]
        return False

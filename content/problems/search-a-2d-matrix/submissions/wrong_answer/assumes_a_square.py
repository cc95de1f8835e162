# Wrong: uses the number of rows as the length of a row.
class Solution:
    def search_matrix(self, matrix: list[list[int]], target: int) -> bool:
        for row in matrix:
            if target <= row[-1]:
                return target in row[: len(matrix)]
        return False

# Wrong: assumes the matrix has as many columns as rows.
class Solution:
    def search_matrix(self, matrix: list[list[int]], target: int) -> bool:
        size = len(matrix)
        return any(matrix[r][c] == target for r in range(size) for c in range(size))

class Solution:
    def search_matrix(self, matrix: list[list[int]], target: int) -> bool:
        return any(target in row for row in matrix)

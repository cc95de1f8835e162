# Wrong: returns `true` if the target is within a row's range, without searching the row.
class Solution:
    def search_matrix(self, matrix: list[list[int]], target: int) -> bool:
        return any(row[0] <= target <= row[-1] for row in matrix)

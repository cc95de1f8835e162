# Wrong: converts an index to a cell using the number of rows instead of the number of columns.
class Solution:
    def search_matrix(self, matrix: list[list[int]], target: int) -> bool:
        rows = len(matrix)
        low, high = 0, rows * len(matrix[0]) - 1
        while low <= high:
            mid = (low + high) // 2
            value = matrix[mid // rows][mid % rows]
            if value == target:
                return True
            if value < target:
                low = mid + 1
            else:
                high = mid - 1
        return False

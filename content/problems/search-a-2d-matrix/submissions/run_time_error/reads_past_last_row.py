# Wrong: reads past the end of the matrix when the target is larger than every value.
class Solution:
    def search_matrix(self, matrix: list[list[int]], target: int) -> bool:
        top, bottom = 0, len(matrix)
        while top <= bottom:
            middle = (top + bottom) // 2
            if target > matrix[middle][-1]:
                top = middle + 1
            elif target < matrix[middle][0]:
                bottom = middle - 1
            else:
                break
        row = matrix[middle]
        low, high = 0, len(row) - 1
        while low <= high:
            mid = (low + high) // 2
            if row[mid] == target:
                return True
            if row[mid] < target:
                low = mid + 1
            else:
                high = mid - 1
        return False

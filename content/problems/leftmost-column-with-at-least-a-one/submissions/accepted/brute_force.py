class Solution:
    def left_most_column_with_one(self, binary_matrix: BinaryMatrix) -> int:
        """Finds the first 1 of each row by binary search."""
        rows, cols = binary_matrix.dimensions()
        best = cols
        for row in range(rows):
            low, high = 0, cols
            while low < high:
                middle = (low + high) // 2
                if binary_matrix.get(row, middle) == 1:
                    high = middle
                else:
                    low = middle + 1
            best = min(best, low)
        return -1 if best == cols else best

# Wrong: returns 0 for a board with a single cell.
class Solution:
    def count_paths(self, rows: int, cols: int) -> int:
        if rows == 1 and cols == 1:
            return 0
        previous = [1] * cols
        for _ in range(1, rows):
            current = [1] * cols
            for col in range(1, cols):
                current[col] = previous[col] + current[col - 1] + previous[col - 1]
            previous = current
        return previous[cols - 1]

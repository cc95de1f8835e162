# Wrong: counts the paths from the left twice, instead of those from the diagonal neighbor.
class Solution:
    def count_paths(self, rows: int, cols: int) -> int:
        previous = [1] * cols
        for _ in range(1, rows):
            current = previous
            for col in range(1, cols):
                current[col] = previous[col] + current[col - 1] + previous[col - 1]
            previous = current
        return previous[cols - 1]

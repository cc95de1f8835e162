# Wrong: never moves diagonally.
class Solution:
    def count_paths(self, rows: int, cols: int) -> int:
        previous = [1] * cols
        for _ in range(1, rows):
            current = [1] * cols
            for col in range(1, cols):
                current[col] = previous[col] + current[col - 1]
            previous = current
        return previous[cols - 1]

# Wrong: never counts a path, not even in a grid with one cell.
class Solution:
    def unique_paths(self, m: int, n: int) -> int:
        paths = [0] * n
        for _ in range(m - 1):
            for column in range(1, n):
                paths[column] += paths[column - 1]
        return paths[-1]

# Wrong: uses `n` for both dimensions of the grid.
class Solution:
    def unique_paths(self, m: int, n: int) -> int:
        paths = [1] * n
        for _ in range(n - 1):
            for column in range(1, n):
                paths[column] += paths[column - 1]
        return paths[-1]

# Wrong: counts the paths in a grid with one extra row.
class Solution:
    def unique_paths(self, m: int, n: int) -> int:
        paths = [1] * n
        for _ in range(m):
            for column in range(1, n):
                paths[column] += paths[column - 1]
        return paths[-1]

# Wrong: doesn't count paths that start by going down the first column.
class Solution:
    def unique_paths(self, m: int, n: int) -> int:
        paths = [[0] * n for _ in range(m)]
        paths[0] = [1] * n
        for row in range(1, m):
            for column in range(1, n):
                paths[row][column] = paths[row - 1][column] + paths[row][column - 1]
        return paths[-1][-1]

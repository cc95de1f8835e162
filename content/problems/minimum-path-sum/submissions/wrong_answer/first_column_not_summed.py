# Wrong: lets the path start anywhere in the first column.
from math import inf


class Solution:
    def min_path_sum(self, grid: list[list[int]]) -> int:
        best = [inf] * len(grid[0])
        best[0] = 0
        for row in grid:
            best[0] = row[0]
            for column in range(1, len(row)):
                best[column] = row[column] + min(best[column], best[column - 1])
        return best[-1]

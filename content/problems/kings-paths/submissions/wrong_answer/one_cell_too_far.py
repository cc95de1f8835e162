# Wrong: counts the paths on a board with one more row and one more column.
from functools import cache


class Solution:
    def count_paths(self, rows: int, cols: int) -> int:
        @cache
        def paths(row: int, col: int) -> int:
            if row == 0 or col == 0:
                return 1
            return paths(row - 1, col) + paths(row, col - 1) + paths(row - 1, col - 1)

        return paths(rows, cols)

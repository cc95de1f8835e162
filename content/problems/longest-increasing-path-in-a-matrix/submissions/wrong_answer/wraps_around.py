# Wrong: lets a path wrap around from the top or left edge to the opposite side.
from functools import cache


class Solution:
    def longest_increasing_path(self, matrix: list[list[int]]) -> int:
        rows, columns = len(matrix), len(matrix[0])

        @cache
        def longest_from(row: int, column: int) -> int:
            rest = 0
            for r, c in (row + 1, column), (row, column + 1), (row - 1, column), (row, column - 1):
                if -1 <= r < rows and -1 <= c < columns and matrix[r][c] > matrix[row][column]:
                    rest = max(rest, longest_from(r, c))
            return 1 + rest

        return max(longest_from(r, c) for r in range(rows) for c in range(columns))

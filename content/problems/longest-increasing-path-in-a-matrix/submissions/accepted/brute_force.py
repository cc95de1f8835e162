class Solution:
    def longest_increasing_path(self, matrix: list[list[int]]) -> int:
        rows, cols = len(matrix), len(matrix[0])

        def longest_from(row: int, col: int) -> int:
            rest = 0
            for r, c in ((row - 1, col), (row + 1, col), (row, col - 1), (row, col + 1)):
                if 0 <= r < rows and 0 <= c < cols and matrix[r][c] > matrix[row][col]:
                    rest = max(rest, longest_from(r, c))
            return 1 + rest

        return max(longest_from(r, c) for r in range(rows) for c in range(cols))

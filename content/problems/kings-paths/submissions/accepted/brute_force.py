class Solution:
    def count_paths(self, rows: int, cols: int) -> int:
        def paths(row: int, col: int) -> int:
            if row == 0 or col == 0:
                return 1
            return paths(row - 1, col) + paths(row, col - 1) + paths(row - 1, col - 1)

        return paths(rows - 1, cols - 1)

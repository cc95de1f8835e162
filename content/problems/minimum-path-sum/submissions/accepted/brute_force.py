from math import inf


class Solution:
    def min_path_sum(self, grid: list[list[int]]) -> int:
        def walk(row: int, column: int, total: int) -> float:
            if row == len(grid) or column == len(grid[0]):
                return inf
            total += grid[row][column]
            if row == len(grid) - 1 and column == len(grid[0]) - 1:
                return total
            return min(walk(row + 1, column, total), walk(row, column + 1, total))

        return int(walk(0, 0, 0))

FRESH, ROTTEN = 1, 2


class Solution:
    def oranges_rotting(self, grid: list[list[int]]) -> int:
        minutes = 0
        while (later := self._a_minute_later(grid)) != grid:
            grid = later
            minutes += 1
        return -1 if any(FRESH in row for row in grid) else minutes

    def _a_minute_later(self, grid: list[list[int]]) -> list[list[int]]:
        def is_rotten(r: int, c: int) -> bool:
            return 0 <= r < len(grid) and 0 <= c < len(grid[r]) and grid[r][c] == ROTTEN

        later = [row.copy() for row in grid]
        for r, row in enumerate(grid):
            for c, cell in enumerate(row):
                neighbors = (r - 1, c), (r + 1, c), (r, c - 1), (r, c + 1)
                if cell == FRESH and any(is_rotten(*neighbor) for neighbor in neighbors):
                    later[r][c] = ROTTEN
        return later

class Solution:
    def minutes_to_spread(self, grid: list[str]) -> int:
        cells = [list(row) for row in grid]
        minutes = 0
        while (later := self._a_minute_later(cells)) != cells:
            cells = later
            minutes += 1
        return -1 if any("H" in row for row in cells) else minutes

    def _a_minute_later(self, cells: list[list[str]]) -> list[list[str]]:
        def is_down(r: int, c: int) -> bool:
            return 0 <= r < len(cells) and 0 <= c < len(cells[r]) and cells[r][c] == "X"

        later = [row.copy() for row in cells]
        for r, row in enumerate(cells):
            for c, cell in enumerate(row):
                neighbors = (r - 1, c), (r + 1, c), (r, c - 1), (r, c + 1)
                if cell == "H" and any(is_down(*neighbor) for neighbor in neighbors):
                    later[r][c] = "X"
        return later

class Solution:
    def num_islands2(self, m: int, n: int, positions: list[list[int]]) -> list[int]:
        counts = []
        for steps in range(1, len(positions) + 1):
            land = {(row, col) for row, col in positions[:steps]}
            islands = 0
            for row in range(m):
                for col in range(n):
                    if (row, col) in land:
                        islands += 1
                        self._sink(land, row, col)
            counts.append(islands)
        return counts

    def _sink(self, land: set[tuple[int, int]], row: int, col: int) -> None:
        land.remove((row, col))
        for r, c in (row - 1, col), (row + 1, col), (row, col - 1), (row, col + 1):
            if (r, c) in land:
                self._sink(land, r, c)

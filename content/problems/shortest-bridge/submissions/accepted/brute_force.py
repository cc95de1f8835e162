class Solution:
    def shortest_bridge(self, grid: list[list[int]]) -> int:
        n = len(grid)
        land = {(r, c) for r in range(n) for c in range(n) if grid[r][c] == 1}
        # Move one island out of `land`, which leaves the other.
        first = [land.pop()]
        for r, c in first:
            for cell in (r - 1, c), (r + 1, c), (r, c - 1), (r, c + 1):
                if cell in land:
                    land.remove(cell)
                    first.append(cell)
        return min(abs(a[0] - b[0]) + abs(a[1] - b[1]) - 1 for a in first for b in land)

FRESH, ROTTEN = 1, 2


# Wrong: only spreads the rot from the first rotten orange.
class Solution:
    def oranges_rotting(self, grid: list[list[int]]) -> int:
        rows, columns = len(grid), len(grid[0])
        fresh = sum(row.count(FRESH) for row in grid)
        last = [(r, c) for r in range(rows) for c in range(columns) if grid[r][c] == ROTTEN][:1]
        minutes = 0
        while fresh and last:
            rotted = []
            for r, c in last:
                for i, j in (r - 1, c), (r + 1, c), (r, c - 1), (r, c + 1):
                    if 0 <= i < rows and 0 <= j < columns and grid[i][j] == FRESH:
                        grid[i][j] = ROTTEN
                        rotted.append((i, j))
            fresh -= len(rotted)
            last = rotted
            minutes += 1
        return -1 if fresh else minutes

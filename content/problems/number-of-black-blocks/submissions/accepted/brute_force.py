class Solution:
    def count_black_blocks(self, m: int, n: int, coordinates: list[list[int]]) -> list[int]:
        grid = [[0] * n for _ in range(m)]
        for r, c in coordinates:
            grid[r][c] = 1
        counts = [0] * 5
        for r in range(m - 1):
            for c in range(n - 1):
                counts[grid[r][c] + grid[r + 1][c] + grid[r][c + 1] + grid[r + 1][c + 1]] += 1
        return counts

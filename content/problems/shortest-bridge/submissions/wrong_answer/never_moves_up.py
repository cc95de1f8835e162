# Wrong: only searches left, right, and down, never up.
from collections import deque


class Solution:
    def shortest_bridge(self, grid: list[list[int]]) -> int:
        n = len(grid)
        row, col = next((r, c) for r in range(n) for c in range(n) if grid[r][c])
        seen = [[False] * n for _ in range(n)]
        seen[row][col] = True
        queue = deque([(row, col, 0)])
        while queue:
            row, col, filled = queue.popleft()
            for dr, dc in ((0, 1), (1, 0), (0, -1)):
                r, c = row + dr, col + dc
                if not (0 <= r < n and 0 <= c < n) or seen[r][c]:
                    continue
                seen[r][c] = True
                if grid[r][c] == 0:
                    queue.append((r, c, filled + 1))
                elif filled == 0:
                    queue.appendleft((r, c, 0))
                else:
                    return filled
        return -1

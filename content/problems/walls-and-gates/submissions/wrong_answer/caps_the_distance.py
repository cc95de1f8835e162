# Wrong: assumes no room is more than 10,000 steps from a gate.
from collections import deque


class Solution:
    def walls_and_gates(self, g):
        m, n = len(g), len(g[0])
        q = deque((i, j) for i in range(m) for j in range(n) if g[i][j] == 0)
        while q:
            i, j = q.popleft()
            for a, b in (i + 1, j), (i, j + 1), (i - 1, j), (i, j - 1):
                if 0 <= a < m and 0 <= b < n and g[a][b] == 2147483647:
                    g[a][b] = min(g[i][j] + 1, 10_000)
                    q.append((a, b))

# Wrong: returns 0 instead of -1 for a router that it can't reach.
from collections import deque


class Solution:
    def hop_counts(self, n: int, links: list[list[int]], source: int) -> list[int]:
        neighbors = [[] for _ in range(n)]
        for a, b in links:
            neighbors[a].append(b)
            neighbors[b].append(a)
        hops = [-1] * n
        hops[source] = 0
        todo = deque([source])
        while todo:
            router = todo.popleft()
            for neighbor in neighbors[router]:
                if hops[neighbor] == -1:
                    hops[neighbor] = hops[router] + 1
                    todo.append(neighbor)
        return [max(count, 0) for count in hops]

# Wrong: follows each link only from its first router to its second.
from collections import deque


class Solution:
    def hop_counts(self, n: int, links: list[list[int]], source: int) -> list[int]:
        neighbors = [[] for _ in range(n)]
        for a, b in links:
            neighbors[a].append(b)
        hops = [-1] * n
        hops[source] = 0
        todo = deque([source])
        while todo:
            router = todo.popleft()
            for neighbor in neighbors[router]:
                if hops[neighbor] == -1:
                    hops[neighbor] = hops[router] + 1
                    todo.append(neighbor)
        return hops

from collections import deque


# Wrong: keeps the first route that it finds to a town, even if a shorter one would leave more range.
class Solution:
    def towns_in_range(self, n: int, roads: list[list[int]], start: int, limit: int) -> int:
        leaving = [[] for _ in range(n)]
        for a, b, length in roads:
            leaving[a].append((b, length))
            leaving[b].append((a, length))

        reached = set()
        queue = deque([(0, start)])
        while queue:
            total, town = queue.popleft()
            if town in reached:
                continue
            reached.add(town)
            for neighbor, length in leaving[town]:
                if total + length <= limit:
                    queue.append((total + length, neighbor))
        return len(reached)

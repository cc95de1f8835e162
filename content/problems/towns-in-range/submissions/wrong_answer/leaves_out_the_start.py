from heapq import heappop, heappush


# Wrong: returns one town too few.
class Solution:
    def towns_in_range(self, n: int, roads: list[list[int]], start: int, limit: int) -> int:
        leaving = [[] for _ in range(n)]
        for a, b, length in roads:
            leaving[a].append((b, length))
            leaving[b].append((a, length))

        reached = set()
        heap = [(0, start)]
        while heap:
            total, town = heappop(heap)
            if town in reached:
                continue  # an outdated offer
            reached.add(town)
            for neighbor, length in leaving[town]:
                if total + length <= limit:
                    heappush(heap, (total + length, neighbor))
        return len(reached) - 1

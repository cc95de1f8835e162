from heapq import heappop, heappush


# Wrong: returns 0 instead of -1 for a town that it can't reach.
class Solution:
    def delivery_costs(self, n: int, roads: list[list[int]], start: int) -> list[int]:
        leaving = [[] for _ in range(n)]
        for a, b, cost in roads:
            leaving[a].append((b, cost))

        costs = [-1] * n
        heap = [(0, start)]
        while heap:
            total, town = heappop(heap)
            if costs[town] != -1:
                continue  # an outdated offer
            costs[town] = total
            for neighbor, cost in leaving[town]:
                heappush(heap, (total + cost, neighbor))
        return [max(total, 0) for total in costs]

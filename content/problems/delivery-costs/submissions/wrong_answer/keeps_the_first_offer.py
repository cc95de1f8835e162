from heapq import heappop, heappush


# Wrong: keeps the first cost that it finds for a town, even if a cheaper route turns up later.
class Solution:
    def delivery_costs(self, n: int, roads: list[list[int]], start: int) -> list[int]:
        leaving = [[] for _ in range(n)]
        for a, b, cost in roads:
            leaving[a].append((b, cost))

        costs = [-1] * n
        costs[start] = 0
        heap = [(0, start)]
        while heap:
            total, town = heappop(heap)
            for neighbor, cost in leaving[town]:
                if costs[neighbor] == -1:
                    costs[neighbor] = total + cost
                    heappush(heap, (total + cost, neighbor))
        return costs

from heapq import heappop, heappush


# Wrong: drives one-way roads in both directions.
class Solution:
    def delivery_costs(self, n: int, roads: list[list[int]], start: int) -> list[int]:
        leaving = [[] for _ in range(n)]
        for a, b, cost in roads:
            leaving[a].append((b, cost))
            leaving[b].append((a, cost))

        costs = [-1] * n
        heap = [(0, start)]
        while heap:
            total, town = heappop(heap)
            if costs[town] != -1:
                continue  # an outdated offer
            costs[town] = total
            for neighbor, cost in leaving[town]:
                heappush(heap, (total + cost, neighbor))
        return costs

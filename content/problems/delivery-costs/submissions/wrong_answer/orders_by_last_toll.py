from heapq import heappop, heappush


# Wrong: picks the next town by the toll of one road instead of the total cost.
class Solution:
    def delivery_costs(self, n: int, roads: list[list[int]], start: int) -> list[int]:
        leaving = [[] for _ in range(n)]
        for a, b, cost in roads:
            leaving[a].append((b, cost))

        costs = [-1] * n
        heap = [(0, 0, start)]
        while heap:
            _, total, town = heappop(heap)
            if costs[town] != -1:
                continue  # an outdated offer
            costs[town] = total
            for neighbor, cost in leaving[town]:
                heappush(heap, (cost, total + cost, neighbor))
        return costs

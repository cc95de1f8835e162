from heapq import heapify, heappop, heappush


# Wrong: returns 0 instead of -1 for a town that can't reach a warehouse.
class Solution:
    def nearest_warehouse(self, n: int, roads: list[list[int]], warehouses: list[int]) -> list[int]:
        leaving = [[] for _ in range(n)]
        for a, b, length in roads:
            leaving[a].append((b, length))
            leaving[b].append((a, length))

        distances = [-1] * n
        heap = [(0, town) for town in warehouses]
        heapify(heap)
        while heap:
            total, town = heappop(heap)
            if distances[town] != -1:
                continue  # an outdated offer
            distances[town] = total
            for neighbor, length in leaving[town]:
                heappush(heap, (total + length, neighbor))
        return [max(total, 0) for total in distances]

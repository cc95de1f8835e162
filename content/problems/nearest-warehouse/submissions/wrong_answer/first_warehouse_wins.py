from heapq import heappop, heappush


# Wrong: uses the first warehouse in the list that a town can reach, even if another is closer.
class Solution:
    def nearest_warehouse(self, n: int, roads: list[list[int]], warehouses: list[int]) -> list[int]:
        leaving = [[] for _ in range(n)]
        for a, b, length in roads:
            leaving[a].append((b, length))
            leaving[b].append((a, length))

        distances = [-1] * n
        for warehouse in warehouses:
            reached = set()
            heap = [(0, warehouse)]
            while heap:
                total, town = heappop(heap)
                if town in reached:
                    continue
                reached.add(town)
                if distances[town] == -1:
                    distances[town] = total
                for neighbor, length in leaving[town]:
                    heappush(heap, (total + length, neighbor))
        return distances

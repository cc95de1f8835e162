from heapq import heappop, heappush


# Too slow: searches the whole map once for every warehouse.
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
                if distances[town] == -1 or total < distances[town]:
                    distances[town] = total
                for neighbor, length in leaving[town]:
                    heappush(heap, (total + length, neighbor))
        return distances

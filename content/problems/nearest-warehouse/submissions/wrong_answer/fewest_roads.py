from collections import deque


# Wrong: takes a route with the fewest roads instead of the fewest miles.
class Solution:
    def nearest_warehouse(self, n: int, roads: list[list[int]], warehouses: list[int]) -> list[int]:
        leaving = [[] for _ in range(n)]
        for a, b, length in roads:
            leaving[a].append((b, length))
            leaving[b].append((a, length))

        distances = [-1] * n
        queue = deque((0, town) for town in warehouses)
        while queue:
            total, town = queue.popleft()
            if distances[town] != -1:
                continue
            distances[town] = total
            for neighbor, length in leaving[town]:
                queue.append((total + length, neighbor))
        return distances

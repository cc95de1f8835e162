# Too slow: copies the whole route at every step, which takes n² steps on a long one.
from heapq import heappop, heappush


class Solution:
    def shortest_route(
        self, nodes: int, edges: list[list[int]], source: int, target: int
    ) -> list[int]:
        leaving: list[list[tuple[int, int]]] = [[] for _ in range(nodes)]
        for u, v, link_cost in edges:
            leaving[u].append((v, link_cost))

        settled: set[int] = set()
        nearest = [(0, source, [source])]
        while nearest:
            cost, node, route = heappop(nearest)
            if node == target:
                return route
            if node not in settled:
                settled.add(node)
                for neighbor, link_cost in leaving[node]:
                    if neighbor not in settled:
                        heappush(nearest, (cost + link_cost, neighbor, route + [neighbor]))
        return []

from math import inf


class Solution:
    def shortest_route(
        self, nodes: int, edges: list[list[int]], source: int, target: int
    ) -> list[int]:
        cost = [inf] * nodes
        cost[source] = 0
        previous = [-1] * nodes
        improved = True
        while improved:
            improved = False
            for u, v, weight in edges:
                if cost[u] + weight < cost[v]:
                    cost[v] = cost[u] + weight
                    previous[v] = u
                    improved = True
        if cost[target] == inf:
            return []
        route = [target]
        while route[-1] != source:
            route.append(previous[route[-1]])
        return route[::-1]

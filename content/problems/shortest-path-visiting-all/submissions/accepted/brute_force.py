from itertools import pairwise, permutations, product


class Solution:
    def shortest_path_length(self, graph: list[list[int]]) -> int:
        n = len(graph)
        dist = [[n] * n for _ in range(n)]
        for node, neighbors in enumerate(graph):
            dist[node][node] = 0
            for other in neighbors:
                dist[node][other] = 1
        for via, i, j in product(range(n), repeat=3):  # Floyd-Warshall
            dist[i][j] = min(dist[i][j], dist[i][via] + dist[via][j])
        return min(sum(dist[a][b] for a, b in pairwise(order)) for order in permutations(range(n)))

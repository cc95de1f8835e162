from collections import deque


class Solution:
    def all_paths_source_target(self, graph: list[list[int]]) -> list[list[int]]:
        paths = []
        queue = deque([[0]])  # partial paths
        while queue:
            path = queue.popleft()
            if path[-1] == len(graph) - 1:
                paths.append(path)
            for neighbor in graph[path[-1]]:
                queue.append(path + [neighbor])
        return paths

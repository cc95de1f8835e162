# Wrong: uses a formula based on the graph's diameter that's only guaranteed to work for trees.
class Solution:
    def shortest_path_length(self, graph: list[list[int]]) -> int:
        longest = 0
        for start in range(len(graph)):
            distance = {start: 0}
            queue = [start]
            for host in queue:
                for neighbour in graph[host]:
                    if neighbour not in distance:
                        distance[neighbour] = distance[host] + 1
                        queue.append(neighbour)
            longest = max(longest, distance[queue[-1]])
        return 2 * (len(graph) - 1) - longest

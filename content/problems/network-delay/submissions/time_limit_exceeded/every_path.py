# Too slow: follows every path that doesn't visit a node twice: up to n! of them.
class Solution:
    def network_delay(self, nodes: int, links: list[list[int]], source: int) -> int:
        earliest = {}

        def follow(node, time, path):
            earliest[node] = min(time, earliest.get(node, time))
            for start, end, delay in links:
                if start == node and end not in path:
                    follow(end, time + delay, path | {end})

        follow(source, 0, {source})
        return max(earliest.values()) if len(earliest) == nodes else -1

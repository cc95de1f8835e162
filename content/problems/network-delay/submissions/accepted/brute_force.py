from math import inf


class Solution:
    def network_delay(self, nodes: int, links: list[list[int]], source: int) -> int:
        earliest = [inf] * nodes
        earliest[source] = 0
        for _ in range(nodes):
            for start, end, delay in links:
                earliest[end] = min(earliest[end], earliest[start] + delay)
        last = max(earliest)
        return -1 if last == inf else int(last)

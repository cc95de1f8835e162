from math import inf


class Solution:
    def all_pairs_latency(
        self, regions: int, links: list[list[int]], queries: list[list[int]]
    ) -> list[int]:
        direct = [[inf] * regions for _ in range(regions)]
        for source, to, time in links:
            direct[source][to] = min(direct[source][to], time)

        def dijkstra(source: int) -> list[int]:
            """Finds the nearest region with a scan instead of a heap."""
            latency = [inf] * regions
            latency[source] = 0
            unsettled = list(range(regions))
            while unsettled:
                nearest = min(unsettled, key=lambda region: latency[region])
                unsettled.remove(nearest)
                for to in unsettled:
                    through = latency[nearest] + direct[nearest][to]
                    if through < latency[to]:
                        latency[to] = through
            return [-1 if time == inf else time for time in latency]

        table = [dijkstra(region) for region in range(regions)]
        return [table[source][to] for source, to in queries]

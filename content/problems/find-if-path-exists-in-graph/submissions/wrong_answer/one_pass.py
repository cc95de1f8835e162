# Wrong: goes through the edges only once, and misses a path whose edges are listed out of order.
class Solution:
    def valid_path(self, n: int, edges: list[list[int]], source: int, destination: int) -> bool:
        seen = {source}
        for a, b in edges:
            if a in seen or b in seen:
                seen.update((a, b))
        return destination in seen

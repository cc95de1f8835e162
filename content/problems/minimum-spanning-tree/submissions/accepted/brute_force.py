from math import inf


class Solution:
    def spanning_weight(self, nodes: int, edges: list[list[int]]) -> int:
        # The minimum price of `missing` more edges from index i on that connect the components.
        def least(i: int, part: list[int], missing: int) -> float:
            if missing == 0:
                return 0
            if len(edges) - i < missing:
                return inf
            best = least(i + 1, part, missing)
            a, b, weight = edges[i]
            if part[a] != part[b]:
                joined = [part[a] if label == part[b] else label for label in part]
                best = min(best, weight + least(i + 1, joined, missing - 1))
            return best

        total = least(0, list(range(nodes)), nodes - 1)
        return -1 if total == inf else int(total)

from math import inf


class Solution:
    def minimum_cost(self, n: int, connections: list[list[int]]) -> int:
        def least(index: int, part: list[int], missing: int) -> float:
            """The minimum cost of `missing` more edges from `index` on that connect the parts."""
            if missing == 0:
                return 0
            if len(connections) - index < missing:
                return inf
            best = least(index + 1, part, missing)
            a, b, cost = connections[index]
            if part[a] != part[b]:
                joined = [part[a] if label == part[b] else label for label in part]
                best = min(best, cost + least(index + 1, joined, missing - 1))
            return best

        total = least(0, list(range(n + 1)), n - 1)
        return -1 if total == inf else total

from math import inf


class Solution:
    def find_cheapest_price(
        self, n: int, flights: list[list[int]], src: int, dst: int, k: int
    ) -> int:
        def cheapest(city: int, left: int) -> float:
            """Tries every trip with at most `left` flights."""
            if city == dst:
                return 0
            if left == 0:
                return inf
            best = inf
            for start, end, price in flights:
                if start == city:
                    best = min(best, price + cheapest(end, left - 1))
            return best

        total = cheapest(src, k + 1)
        return -1 if total == inf else total

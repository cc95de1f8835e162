# Follow-up: keeps one price for each pair of cities, and treats a million as infinity.
class Solution:
    def find_cheapest_price(
        self, cities: int, flights: list[list[int]], source: int, target: int, stops: int
    ) -> int:
        prices = {(start, end): price for start, end, price in flights}
        lowest = [1_000_000] * cities
        lowest[source] = 0
        for _ in range(stops + 1):
            before = lowest[:]
            for (start, end), price in prices.items():
                lowest[end] = min(lowest[end], before[start] + price)
        return -1 if lowest[target] == 1_000_000 else lowest[target]

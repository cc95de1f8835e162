from heapq import heappop, heappush


# Wrong: keeps only the cheapest route to each city, even if it uses too many stops to finish the
# trip.
class Solution:
    def find_cheapest_price(
        self, n: int, flights: list[list[int]], src: int, dst: int, k: int
    ) -> int:
        departures: list[list[tuple[int, int]]] = [[] for _ in range(n)]
        for start, end, price in flights:
            departures[start].append((end, price))
        visited = set()
        waiting = [(0, src, 0)]
        while waiting:
            paid, city, used = heappop(waiting)
            if city == dst:
                return paid
            if city in visited or used > k:
                continue
            visited.add(city)
            for end, price in departures[city]:
                heappush(waiting, (paid + price, end, used + 1))
        return -1

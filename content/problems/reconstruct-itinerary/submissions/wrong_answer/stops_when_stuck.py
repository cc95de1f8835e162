# Wrong: always flies to the smallest airport code and stops at the first dead end, even with
# tickets left.
from collections import defaultdict


class Solution:
    def find_itinerary(self, tickets: list[list[str]]) -> list[str]:
        destinations = defaultdict(list)
        for origin, destination in sorted(tickets, reverse=True):
            destinations[origin].append(destination)
        path, trip = ["JFK"], []
        while path:
            if destinations[path[-1]]:
                path.append(destinations[path[-1]].pop())
            else:
                return path
        return trip[::-1]

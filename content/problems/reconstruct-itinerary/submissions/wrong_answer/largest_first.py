# Wrong: returns the trip that comes last alphabetically instead of first.
from collections import defaultdict


class Solution:
    def find_itinerary(self, tickets: list[list[str]]) -> list[str]:
        destinations = defaultdict(list)
        for origin, destination in sorted(tickets):
            destinations[origin].append(destination)
        path, trip = ["JFK"], []
        while path:
            if destinations[path[-1]]:
                path.append(destinations[path[-1]].pop())
            else:
                trip.append(path.pop())
        return trip[::-1]

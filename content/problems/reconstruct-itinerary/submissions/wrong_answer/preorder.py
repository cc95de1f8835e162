# Wrong: adds each airport to the trip on arrival, even if it's a dead end that has to come last.
from collections import defaultdict


class Solution:
    def find_itinerary(self, tickets: list[list[str]]) -> list[str]:
        destinations = defaultdict(list)
        for origin, destination in sorted(tickets, reverse=True):
            destinations[origin].append(destination)
        path, trip = ["JFK"], ["JFK"]
        while path:
            if destinations[path[-1]]:
                path.append(destinations[path[-1]].pop())
                trip.append(path[-1])
            else:
                path.pop()
        return trip

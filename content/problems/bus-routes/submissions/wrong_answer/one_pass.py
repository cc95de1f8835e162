# Wrong: assumes a trip uses the buses in the order of the input.
class Solution:
    def num_buses_to_destination(self, routes: list[list[int]], source: int, target: int) -> int:
        rides = {source: 0}
        for route in routes:
            boarding = [rides[stop] for stop in route if stop in rides]
            if boarding:
                best = min(boarding) + 1
                for stop in route:
                    rides[stop] = min(rides.get(stop, best), best)
        return rides.get(target, -1)

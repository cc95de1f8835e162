class Solution:
    def num_buses_to_destination(self, routes: list[list[int]], source: int, target: int) -> int:
        """Scans all routes once per ride, and adds those that touch a reachable stop."""
        reachable = {source}
        for rides in range(len(routes) + 1):
            if target in reachable:
                return rides
            touching = [route for route in routes if not reachable.isdisjoint(route)]
            reachable.update(*touching)
        return -1

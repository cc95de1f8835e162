class Solution:
    def negative_links(self, nodes: int, links: list[list[int]], source: int) -> list[list[int]]:
        cheapest: dict[int, int] = {}
        path: dict[int, int] = {}  # cost of the current path up to each exchange
        earns = False

        # Follows every simple path, and checks every cycle that it closes.
        def follow(node: int, cost: int) -> None:
            nonlocal earns
            if node in path:
                earns = earns or cost < path[node]
                return
            path[node] = cost
            cheapest[node] = min(cheapest.get(node, cost), cost)
            for start, end, price in links:
                if start == node:
                    follow(end, cost + price)
            del path[node]

        follow(source, 0)
        return [] if earns else [[node, cheapest[node]] for node in sorted(cheapest)]

# Wrong: merges two components by relinking a city instead of its root, which leaves part of its
# component behind.
class Solution:
    def minimum_cost(self, n: int, connections: list[list[int]]) -> int:
        parent = list(range(n + 1))

        def root(city: int) -> int:
            while parent[city] != city:
                parent[city] = parent[parent[city]]
                city = parent[city]
            return city

        missing = n - 1
        total = 0
        for a, b, cost in sorted(connections, key=lambda edge: edge[2]):
            part_a, part_b = root(a), root(b)
            if part_a != part_b:
                parent[a] = part_b
                missing -= 1
                total += cost
        return total if missing == 0 else -1

# Wrong: returns `n` minus the number of edges, which fails when there's a cycle.
class Solution:
    def count_components(self, n: int, edges: list[list[int]]) -> int:
        parent = list(range(n))
        size = [1] * n

        def root(node: int) -> int:
            while parent[node] != node:
                parent[node] = parent[parent[node]]
                node = parent[node]
            return node

        components = n
        for a, b in edges:
            larger, smaller = root(a), root(b)
            if size[larger] < size[smaller]:
                larger, smaller = smaller, larger
            parent[smaller] = larger
            size[larger] += size[smaller]
            components -= 1
        return components

# Wrong: returns the cycle's edge that's listed first instead of last.
class Solution:
    def find_redundant_connection(self, edges: list[list[int]]) -> list[int]:
        parent = list(range(len(edges) + 1))

        def root(node: int) -> int:
            while parent[node] != node:
                parent[node] = parent[parent[node]]
                node = parent[node]
            return node

        for u, v in reversed(edges):
            if root(u) == root(v):
                return [u, v]
            parent[root(u)] = root(v)
        return []

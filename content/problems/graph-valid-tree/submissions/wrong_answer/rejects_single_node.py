# Wrong: rejects a single node without edges.
from collections import defaultdict


class Solution:
    def valid_tree(self, n: int, edges: list[list[int]]) -> bool:
        if not edges:
            return False
        neighbors = defaultdict(list)
        for a, b in edges:
            neighbors[a].append(b)
            neighbors[b].append(a)
        seen: set[int] = set()

        def visit(node: int, parent: int) -> bool:
            if node in seen:
                return False
            seen.add(node)
            return all(visit(other, node) for other in neighbors[node] if other != parent)

        return visit(0, -1) and len(seen) == n

class Solution:
    def min_edge_reversals(self, n: int, edges: list[list[int]]) -> list[int]:
        steps: list[list[tuple[int, int]]] = [[] for _ in range(n)]
        for a, b in edges:
            steps[a].append((b, 0))
            steps[b].append((a, 1))  # this direction costs a reversal

        def count(node: int, parent: int) -> int:
            return sum(cost + count(child, node) for child, cost in steps[node] if child != parent)

        return [count(start, -1) for start in range(n)]

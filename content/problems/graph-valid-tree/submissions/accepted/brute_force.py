class Solution:
    def valid_tree(self, n: int, edges: list[list[int]]) -> bool:
        """Checks that the graph is connected, and that it isn't after removing any single edge."""

        def is_connected(removed: int | None) -> bool:
            neighbors: list[list[int]] = [[] for _ in range(n)]
            for i, (a, b) in enumerate(edges):
                if i != removed:
                    neighbors[a].append(b)
                    neighbors[b].append(a)
            reached = set()
            stack = [0]
            while stack:
                node = stack.pop()
                if node not in reached:
                    reached.add(node)
                    stack.extend(neighbors[node])
            return len(reached) == n

        return is_connected(None) and not any(is_connected(i) for i in range(len(edges)))

class Solution:
    def find_redundant_connection(self, edges: list[list[int]]) -> list[int]:
        n = len(edges)

        def is_connected_without(removed: int) -> bool:
            neighbors: list[set[int]] = [set() for _ in range(n + 1)]
            for u, v in edges[:removed] + edges[removed + 1 :]:
                neighbors[u].add(v)
                neighbors[v].add(u)
            reached = {1}
            stack = [1]
            while stack:
                new = neighbors[stack.pop()] - reached
                reached |= new
                stack.extend(new)
            return len(reached) == n

        return next(edges[i] for i in reversed(range(n)) if is_connected_without(i))

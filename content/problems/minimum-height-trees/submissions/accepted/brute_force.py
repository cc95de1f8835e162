class Solution:
    def find_min_height_trees(self, n: int, edges: list[list[int]]) -> list[int]:
        neighbors: list[list[int]] = [[] for _ in range(n)]
        for a, b in edges:
            neighbors[a].append(b)
            neighbors[b].append(a)

        def height(node: int, parent: int) -> int:
            paths = [1 + height(child, node) for child in neighbors[node] if child != parent]
            return max(paths, default=0)

        heights = [height(root, -1) for root in range(n)]
        lowest = min(heights)
        return [root for root in range(n) if heights[root] == lowest]

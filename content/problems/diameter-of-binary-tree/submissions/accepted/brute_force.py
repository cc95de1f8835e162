from collections import deque


class Solution:
    def diameter_of_binary_tree(self, root: TreeNode | None) -> int:
        """Runs a breadth-first search from every node."""
        neighbors: dict[TreeNode, list[TreeNode]] = {root: []}

        def connect(node: TreeNode) -> None:
            for child in (node.left, node.right):
                if child:
                    neighbors[node].append(child)
                    neighbors[child] = [node]
                    connect(child)

        def farthest(start: TreeNode) -> int:
            distance = {start: 0}
            queue = deque([start])
            while queue:
                node = queue.popleft()
                for neighbor in neighbors[node]:
                    if neighbor not in distance:
                        distance[neighbor] = distance[node] + 1
                        queue.append(neighbor)
            return max(distance.values())

        connect(root)
        return max(farthest(start) for start in neighbors)

class Solution:
    def max_path_sum(self, root: TreeNode | None) -> int:
        neighbors: dict[TreeNode, list[TreeNode]] = {root: []}

        def connect(node: TreeNode) -> None:
            for child in (node.left, node.right):
                if child:
                    neighbors[node].append(child)
                    neighbors[child] = [node]
                    connect(child)

        def best_from(node: TreeNode, previous: TreeNode | None) -> int:
            """The best sum of a path that starts here and doesn't go back."""
            best = node.val
            for neighbor in neighbors[node]:
                if neighbor is not previous:
                    best = max(best, node.val + best_from(neighbor, node))
            return best

        connect(root)
        return max(best_from(start, None) for start in neighbors)

class Solution:
    def find_leaves(self, root: TreeNode | None) -> list[list[int]]:
        def prune(node: TreeNode | None, leaves: list[int]) -> TreeNode | None:
            if node is None:
                return None
            if node.left is None and node.right is None:
                leaves.append(node.val)
                return None
            node.left = prune(node.left, leaves)
            node.right = prune(node.right, leaves)
            return node

        rounds: list[list[int]] = []
        while root:
            rounds.append([])
            root = prune(root, rounds[-1])
        return rounds

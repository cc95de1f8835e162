class Solution:
    def lowest_common_ancestor(
        self, root: TreeNode | None, p: TreeNode | None, q: TreeNode | None
    ) -> TreeNode | None:
        """Finds the smallest subtree that has as many nodes in the range as the whole tree."""
        low, high = sorted((p.val, q.val))

        def count(node: TreeNode | None) -> int:
            if node is None:
                return 0
            return int(low <= node.val <= high) + count(node.left) + count(node.right)

        def smallest(node: TreeNode | None, total: int) -> TreeNode | None:
            if node is None or count(node) < total:
                return None
            return smallest(node.left, total) or smallest(node.right, total) or node

        return smallest(root, count(root))

class Solution:
    def count_nodes(self, root: TreeNode | None) -> int:
        if root is None:
            return 0
        return 1 + self.count_nodes(root.left) + self.count_nodes(root.right)

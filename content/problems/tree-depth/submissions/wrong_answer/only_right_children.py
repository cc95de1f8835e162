# Wrong: only follows right children.
class Solution:
    def max_depth(self, root: TreeNode | None) -> int:
        if not root:
            return 0
        return 1 + max(self.max_depth(root.right), self.max_depth(root.right))

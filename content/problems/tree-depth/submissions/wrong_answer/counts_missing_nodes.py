# Wrong: counts one level too many.
class Solution:
    def max_depth(self, root: TreeNode | None) -> int:
        if not root:
            return 1
        return 1 + max(self.max_depth(root.left), self.max_depth(root.right))

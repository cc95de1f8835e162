# Wrong: only follows left children.
class Solution:
    def max_depth(self, root: TreeNode | None) -> int:
        if not root:
            return 0
        return 1 + max(self.max_depth(root.left), self.max_depth(root.left))

# Wrong: returns 0 for every tree, as if it never counted a level.
class Solution:
    def max_depth(self, root: TreeNode | None) -> int:
        if not root:
            return 0
        return max(self.max_depth(root.left), self.max_depth(root.right))

# Wrong: doesn't handle an empty tree.
class Solution:
    def max_depth(self, root: TreeNode | None) -> int:
        children = [child for child in (root.left, root.right) if child]
        return 1 + max(map(self.max_depth, children), default=0)

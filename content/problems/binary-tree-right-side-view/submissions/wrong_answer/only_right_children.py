# Wrong: only follows right children, so it misses deeper nodes on the left.
class Solution:
    def right_side_view(self, root: TreeNode | None) -> list[int]:
        visible = []
        while root:
            visible.append(root.val)
            root = root.right
        return visible

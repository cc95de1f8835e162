# Wrong: doesn't handle an empty tree.
class Solution:
    def right_side_view(self, root: TreeNode | None) -> list[int]:
        visible = []
        level = [root]
        while level:
            visible.append(level[-1].val)
            level = [child for node in level for child in (node.left, node.right) if child]
        return visible

# Wrong: returns every node instead of one per level.
class Solution:
    def right_side_view(self, root: TreeNode | None) -> list[int]:
        visible = []
        level = [root] if root else []
        while level:
            visible.extend(node.val for node in level)
            level = [child for node in level for child in (node.left, node.right) if child]
        return visible

# Wrong: returns the depth of the nearest leaf instead of the farthest.
class Solution:
    def max_depth(self, root: TreeNode | None) -> int:
        levels = 0
        level = [root] if root else []
        while level:
            levels += 1
            if any(not node.left and not node.right for node in level):
                break
            level = [child for node in level for child in (node.left, node.right) if child]
        return levels

# Wrong: returns one flat list instead of a list for each level.
class Solution:
    def level_order(self, root: TreeNode | None) -> list[list[int]]:
        levels: list[list[int]] = []
        level = [root] if root else []
        while level:
            levels.extend([node.val for node in level])
            level = [child for node in level for child in (node.left, node.right) if child]
        return levels

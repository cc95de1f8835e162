# Wrong: ends with an empty level, even for an empty tree.
class Solution:
    def level_order(self, root: TreeNode | None) -> list[list[int]]:
        levels: list[list[int]] = []
        level = [root]
        while level:
            levels.append([node.val for node in level if node])
            level = [child for node in level if node for child in (node.left, node.right)]
        return levels

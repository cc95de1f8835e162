# Wrong: sorts every other level in descending order instead of reversing it.
class Solution:
    def zigzag_level_order(self, root: TreeNode | None) -> list[list[int]]:
        levels = []
        level = [root] if root else []
        while level:
            values = [node.val for node in level]
            if len(levels) % 2 == 1:
                values.sort(reverse=True)
            levels.append(values)
            level = [child for node in level for child in (node.left, node.right) if child]
        return levels

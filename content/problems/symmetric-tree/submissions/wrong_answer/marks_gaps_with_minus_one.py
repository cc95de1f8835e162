# Wrong: can't tell a missing node from one with the value -1.
class Solution:
    def is_symmetric(self, root: TreeNode) -> bool:
        level = [root]
        while level:
            values = [node.val if node else -1 for node in level]
            if values != values[::-1]:
                return False
            level = [child for node in level if node for child in (node.left, node.right)]
        return True

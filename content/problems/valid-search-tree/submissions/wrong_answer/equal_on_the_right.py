# Wrong: accepts an equal key in a right subtree.
from math import inf


class Solution:
    def is_valid_bst(self, root: TreeNode | None) -> bool:
        waiting = [(root, -inf, inf)]
        while waiting:
            node, low, high = waiting.pop()
            if not node:
                continue
            if not low <= node.val < high:
                return False
            waiting.append((node.left, low, node.val))
            waiting.append((node.right, node.val, high))
        return True

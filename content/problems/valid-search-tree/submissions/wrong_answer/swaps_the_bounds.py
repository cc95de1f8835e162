# Wrong: expects larger keys on the left and smaller keys on the right.
from math import inf


class Solution:
    def is_valid_bst(self, root: TreeNode | None) -> bool:
        waiting = [(root, -inf, inf)]
        while waiting:
            node, low, high = waiting.pop()
            if not node:
                continue
            if not low < node.val < high:
                return False
            waiting.append((node.right, low, node.val))
            waiting.append((node.left, node.val, high))
        return True

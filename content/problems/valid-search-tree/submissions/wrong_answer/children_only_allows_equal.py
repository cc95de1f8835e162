# Wrong: compares each node only with its children, and also accepts equal keys.
from math import inf


class Solution:
    def is_valid_bst(self, root: TreeNode | None) -> bool:
        waiting = [(root, -inf, inf)]
        while waiting:
            node, low, high = waiting.pop()
            if not node:
                continue
            if not low <= node.val <= high:
                return False
            waiting.append((node.left, -inf, node.val))
            waiting.append((node.right, node.val, inf))
        return True

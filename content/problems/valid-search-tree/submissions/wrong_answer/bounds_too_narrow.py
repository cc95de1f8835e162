# Wrong: rejects valid keys outside a fixed range.
class Solution:
    def is_valid_bst(self, root: TreeNode | None) -> bool:
        waiting = [(root, -1001, 1001)]
        while waiting:
            node, low, high = waiting.pop()
            if not node:
                continue
            if not low < node.val < high:
                return False
            waiting.append((node.left, low, node.val))
            waiting.append((node.right, node.val, high))
        return True

# Wrong: treats the key 0 as missing, so it skips a comparison.
class Solution:
    def is_valid_bst(self, root: TreeNode | None) -> bool:
        previous = None
        opened = []
        node = root
        while node or opened:
            while node:
                opened.append(node)
                node = node.left
            node = opened.pop()
            if previous and node.val <= previous:
                return False
            previous = node.val
            node = node.right
        return True

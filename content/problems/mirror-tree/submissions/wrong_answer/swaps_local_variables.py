# Wrong: returns the tree unchanged.
class Solution:
    def invert_tree(self, root: TreeNode | None) -> TreeNode | None:
        waiting = [root]
        while waiting:
            node = waiting.pop()
            if node:
                left, right = node.right, node.left
                waiting += [left, right]
        return root

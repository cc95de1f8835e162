# Wrong: doesn't handle an empty tree.
class Solution:
    def invert_tree(self, root: TreeNode | None) -> TreeNode | None:
        waiting = [root]
        while waiting:
            node = waiting.pop()
            node.left, node.right = node.right, node.left
            waiting += [child for child in (node.left, node.right) if child]
        return root

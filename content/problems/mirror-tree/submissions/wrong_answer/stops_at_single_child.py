# Wrong: stops at a node that has only one child.
class Solution:
    def invert_tree(self, root: TreeNode | None) -> TreeNode | None:
        waiting = [root]
        while waiting:
            node = waiting.pop()
            if node and node.left and node.right:
                node.left, node.right = node.right, node.left
                waiting += [node.left, node.right]
        return root

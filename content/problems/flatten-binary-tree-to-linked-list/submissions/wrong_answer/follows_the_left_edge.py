# Wrong: attaches the right subtree to the left subtree's leftmost node instead of its rightmost
# one.
class Solution:
    def flatten(self, root: TreeNode | None) -> None:
        node = root
        while node:
            if node.left:
                last = node.left
                while last.left:
                    last = last.left
                last.right = node.right
                node.right = node.left
                node.left = None
            node = node.right

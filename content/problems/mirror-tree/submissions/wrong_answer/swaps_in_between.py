# Wrong: ends up swapping only the root's children, leaving the levels below as they were.
class Solution:
    def invert_tree(self, root: TreeNode | None) -> TreeNode | None:
        if root:
            self.invert_tree(root.left)
            root.left, root.right = root.right, root.left
            self.invert_tree(root.right)
        return root

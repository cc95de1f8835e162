class Solution:
    def upside_down_binary_tree(self, root: TreeNode | None) -> TreeNode | None:
        """Flips the left subtree, then searches it for the place to attach the rest."""
        if root is None or root.left is None:
            return root
        flipped = self.upside_down_binary_tree(root.left)
        last = flipped
        while last.right:
            last = last.right
        last.left = root.right
        last.right = TreeNode(root.val)
        return flipped

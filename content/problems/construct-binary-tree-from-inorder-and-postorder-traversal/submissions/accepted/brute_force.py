class Solution:
    def build_tree(self, inorder: list[int], postorder: list[int]) -> TreeNode | None:
        """Scans for the root, and copies the traversals of both subtrees."""
        if not inorder:
            return None
        root = TreeNode(postorder[-1])
        middle = inorder.index(root.val)
        root.left = self.build_tree(inorder[:middle], postorder[:middle])
        root.right = self.build_tree(inorder[middle + 1 :], postorder[middle:-1])
        return root

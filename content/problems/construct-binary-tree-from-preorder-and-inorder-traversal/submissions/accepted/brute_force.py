class Solution:
    def build_tree(self, preorder: list[int], inorder: list[int]) -> TreeNode | None:
        if not preorder:
            return None
        root = TreeNode(preorder[0])
        left = inorder.index(root.val)  # size of the left subtree
        root.left = self.build_tree(preorder[1 : left + 1], inorder[:left])
        root.right = self.build_tree(preorder[left + 1 :], inorder[left + 1 :])
        return root

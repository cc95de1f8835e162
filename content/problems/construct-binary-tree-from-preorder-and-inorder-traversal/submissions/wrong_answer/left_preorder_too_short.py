# Wrong: gives the left subtree one value too few from `preorder`.
class Solution:
    def build_tree(self, preorder: list[int], inorder: list[int]) -> TreeNode:
        if not preorder or not inorder:
            return None
        root = TreeNode(preorder[0])
        middle = inorder.index(root.val)
        root.left = self.build_tree(preorder[1:middle], inorder[:middle])
        root.right = self.build_tree(preorder[middle + 1 :], inorder[middle + 1 :])
        return root

# Wrong: doesn't skip the left subtree's values in `preorder` when it builds the right subtree.
class Solution:
    def build_tree(self, preorder: list[int], inorder: list[int]) -> TreeNode:
        if not preorder or not inorder:
            return None
        root = TreeNode(preorder[0])
        middle = inorder.index(root.val)
        root.left = self.build_tree(preorder[1 : middle + 1], inorder[:middle])
        root.right = self.build_tree(preorder[1:], inorder[middle + 1 :])
        return root

# Wrong: only compares inorder values, which can mirror each other even when the shapes don't.
class Solution:
    def is_symmetric(self, root: TreeNode) -> bool:
        def inorder(node):
            return inorder(node.left) + [node.val] + inorder(node.right) if node else []

        return inorder(root.left) == inorder(root.right)[::-1]

# Wrong: ignores `inorder` and assumes that the tree is a binary search tree.
class Solution:
    def build_tree(self, inorder, postorder):
        def insert(node, value):
            if not node:
                return TreeNode(value)
            if value < node.val:
                node.left = insert(node.left, value)
            else:
                node.right = insert(node.right, value)
            return node

        root = None
        for value in reversed(postorder):
            root = insert(root, value)
        return root

# Wrong: compares the values in traversal order, but not the shapes of the trees.
class Solution:
    def is_same_tree(self, p: TreeNode | None, q: TreeNode | None) -> bool:
        def preorder(node: TreeNode | None) -> list[int]:
            return [node.val, *preorder(node.left), *preorder(node.right)] if node else []

        return preorder(p) == preorder(q)

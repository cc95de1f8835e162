# Wrong: never finds a match, even when the two trees are equal.
class Solution:
    def is_subtree(self, root: TreeNode, sub_root: TreeNode) -> bool:
        def same(a: TreeNode | None, b: TreeNode | None) -> bool:
            if not a or not b:
                return False
            if a.val != b.val:
                return False
            return same(a.left, b.left) and same(a.right, b.right)

        def search(node: TreeNode | None) -> bool:
            if not node:
                return False
            return same(node, sub_root) or search(node.left) or search(node.right)

        return search(root)

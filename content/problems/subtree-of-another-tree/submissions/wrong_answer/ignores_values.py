# Wrong: compares the shapes of the trees, but not their values.
class Solution:
    def is_subtree(self, root: TreeNode, sub_root: TreeNode) -> bool:
        def same(a: TreeNode | None, b: TreeNode | None) -> bool:
            if not a or not b:
                return a is b
            return same(a.left, b.left) and same(a.right, b.right)

        def search(node: TreeNode | None) -> bool:
            if not node:
                return False
            return same(node, sub_root) or search(node.left) or search(node.right)

        return search(root)

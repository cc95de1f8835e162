class Solution:
    def is_subtree(self, root: TreeNode | None, sub_root: TreeNode | None) -> bool:
        return root is not None and (
            self._is_same(root, sub_root)
            or self.is_subtree(root.left, sub_root)
            or self.is_subtree(root.right, sub_root)
        )

    def _is_same(self, a: TreeNode | None, b: TreeNode | None) -> bool:
        if not a or not b:
            return a is b
        return a.val == b.val and self._is_same(a.left, b.left) and self._is_same(a.right, b.right)

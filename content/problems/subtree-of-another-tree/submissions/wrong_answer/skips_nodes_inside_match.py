# Wrong: mixes up searching and comparing: it skips nodes in the middle of a match, and doesn't
# start over when a match fails.
class Solution:
    def is_subtree(self, root: TreeNode, sub_root: TreeNode) -> bool:
        def same(a: TreeNode | None, b: TreeNode | None) -> bool:
            if not a or not b:
                return a is b
            if a.val != b.val:
                return same(a.left, b) or same(a.right, b)
            return same(a.left, b.left) and same(a.right, b.right)

        return same(root, sub_root)

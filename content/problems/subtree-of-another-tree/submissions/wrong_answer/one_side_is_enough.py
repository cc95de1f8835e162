# Wrong: treats two trees as equal if just one pair of their subtrees matches.
class Solution:
    def is_subtree(self, root: TreeNode, sub_root: TreeNode) -> bool:
        def same(a: TreeNode | None, b: TreeNode | None) -> bool:
            if not a or not b:
                return a is b
            if a.val != b.val:
                return False
            return same(a.left, b.left) or same(a.right, b.right)

        def search(node: TreeNode | None) -> bool:
            if not node:
                return False
            return same(node, sub_root) or search(node.left) or search(node.right)

        return search(root)

# Wrong: always returns the root, even when there's a lower common ancestor.
class Solution:
    def lowest_common_ancestor(self, root: TreeNode, p: TreeNode, q: TreeNode) -> TreeNode:
        if not root:
            return None
        if p.val < root.val and q.val < root.val:
            self.lowest_common_ancestor(root.left, p, q)
        if p.val > root.val and q.val > root.val:
            self.lowest_common_ancestor(root.right, p, q)
        return root

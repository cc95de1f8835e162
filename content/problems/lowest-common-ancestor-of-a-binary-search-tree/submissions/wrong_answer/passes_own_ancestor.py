# Wrong: finds nothing when one of the two nodes is an ancestor of the other.
class Solution:
    def lowest_common_ancestor(self, root: TreeNode, p: TreeNode, q: TreeNode) -> TreeNode:
        if not root:
            return None
        if p.val <= root.val and q.val <= root.val:
            return self.lowest_common_ancestor(root.left, p, q)
        if p.val >= root.val and q.val >= root.val:
            return self.lowest_common_ancestor(root.right, p, q)
        return root

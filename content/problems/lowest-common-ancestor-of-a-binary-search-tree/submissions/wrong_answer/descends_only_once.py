# Wrong: goes down at most one level.
class Solution:
    def lowest_common_ancestor(self, root: TreeNode, p: TreeNode, q: TreeNode) -> TreeNode:
        if not root:
            return None
        if p.val < root.val and q.val < root.val:
            return root.left
        if p.val > root.val and q.val > root.val:
            return root.right
        return root

# Wrong: accepts two nodes if just one pair of their subtrees matches.
class Solution:
    def is_same_tree(self, p: TreeNode | None, q: TreeNode | None) -> bool:
        if not p or not q:
            return p is q
        return p.val == q.val and (self.is_same_tree(p.left, q.left) or self.is_same_tree(p.right, q.right))

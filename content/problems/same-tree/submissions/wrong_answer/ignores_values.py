# Wrong: compares the shapes of the trees, but not their values.
class Solution:
    def is_same_tree(self, p: TreeNode | None, q: TreeNode | None) -> bool:
        if not p and not q:
            return True
        if not p or not q:
            return False
        return self.is_same_tree(p.left, q.left) and self.is_same_tree(p.right, q.right)

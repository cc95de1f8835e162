# Wrong: returns `true` at the first pair of missing nodes, without checking the rest of the tree.
class Solution:
    def is_symmetric(self, root: TreeNode) -> bool:
        pairs = [(root.left, root.right)]
        for a, b in pairs:
            if not a or not b:
                return a is b
            if a.val != b.val:
                return False
            pairs += [(a.left, b.right), (a.right, b.left)]
        return True

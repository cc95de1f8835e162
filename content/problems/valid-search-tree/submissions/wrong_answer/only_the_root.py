# Wrong: only compares the root with its children.
class Solution:
    def is_valid_bst(self, root: TreeNode | None) -> bool:
        if not root:
            return True
        if root.left and root.left.val >= root.val:
            return False
        return not root.right or root.right.val > root.val

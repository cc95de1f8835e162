# Wrong: compares each node with its children and grandchildren, but not with deeper descendants.
class Solution:
    def is_valid_bst(self, root: TreeNode | None) -> bool:
        if not root:
            return True
        left, right = root.left, root.right
        if left and any(node and node.val >= root.val for node in (left, left.right)):
            return False
        if right and any(node and node.val <= root.val for node in (right, right.left)):
            return False
        return self.is_valid_bst(left) and self.is_valid_bst(right)

def height(node: TreeNode | None) -> int:
    return 1 + max(height(node.left), height(node.right)) if node else 0


class Solution:
    def is_balanced(self, root: TreeNode | None) -> bool:
        """Computes both heights at every node from scratch."""
        if root is None:
            return True
        here = abs(height(root.left) - height(root.right)) <= 1
        left = self.is_balanced(root.left)
        right = self.is_balanced(root.right)
        return here and left and right

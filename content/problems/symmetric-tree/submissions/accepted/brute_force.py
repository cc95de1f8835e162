class Solution:
    def is_symmetric(self, root: TreeNode | None) -> bool:
        def serialize(node: TreeNode | None, flipped: bool) -> str:
            if not node:
                return "()"
            left = serialize(node.left, flipped)
            right = serialize(node.right, flipped)
            children = right + left if flipped else left + right
            return f"({node.val}{children})"

        return serialize(root, False) == serialize(root, True)

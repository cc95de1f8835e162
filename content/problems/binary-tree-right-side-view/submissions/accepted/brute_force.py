class Solution:
    def right_side_view(self, root: TreeNode | None) -> list[int]:
        def rightmost(node: TreeNode | None, depth: int) -> TreeNode | None:
            """Returns None if there's no node at this depth."""
            if node is None or depth == 0:
                return node
            return rightmost(node.right, depth - 1) or rightmost(node.left, depth - 1)

        visible: list[int] = []
        while node := rightmost(root, len(visible)):
            visible.append(node.val)
        return visible

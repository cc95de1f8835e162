class Solution:
    def zigzag_level_order(self, root: TreeNode | None) -> list[list[int]]:
        """Starts at the root again for each level."""

        def collect(node: TreeNode | None, depth: int, left_first: bool) -> list[int]:
            if node is None:
                return []
            if depth == 0:
                return [node.val]
            left = collect(node.left, depth - 1, left_first)
            right = collect(node.right, depth - 1, left_first)
            return left + right if left_first else right + left

        levels: list[list[int]] = []
        while values := collect(root, len(levels), len(levels) % 2 == 0):
            levels.append(values)
        return levels

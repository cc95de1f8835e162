# Looks up the positions in a table from -3,000 to 3,000.
class Solution:
    def build_tree(self, preorder: list[int], inorder: list[int]) -> TreeNode:
        positions = [0] * 6_001
        for position, value in enumerate(inorder):
            positions[value + 3_000] = position
        values = iter(preorder)

        def build(first, last):
            if first > last:
                return None
            node = TreeNode(next(values))
            node.left = build(first, positions[node.val + 3_000] - 1)
            node.right = build(positions[node.val + 3_000] + 1, last)
            return node

        return build(0, len(inorder) - 1)

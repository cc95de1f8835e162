class Solution:
    def level_order(self, root: TreeNode | None) -> list[list[int]]:
        """Traverses the tree from the root once per level."""

        def collect(node: TreeNode | None, below: int) -> list[int]:
            if node is None:
                return []
            if below == 0:
                return [node.val]
            return collect(node.left, below - 1) + collect(node.right, below - 1)

        levels: list[list[int]] = []
        while values := collect(root, len(levels)):
            levels.append(values)
        return levels

class Solution:
    def average_of_levels(self, root: TreeNode | None) -> list[float]:
        """Searches from the root again for each depth."""

        def collect(node: TreeNode | None, depth: int) -> list[int]:
            if node is None:
                return []
            if depth == 0:
                return [node.val]
            return collect(node.left, depth - 1) + collect(node.right, depth - 1)

        averages: list[float] = []
        while values := collect(root, len(averages)):
            averages.append(sum(values) / len(values))
        return averages

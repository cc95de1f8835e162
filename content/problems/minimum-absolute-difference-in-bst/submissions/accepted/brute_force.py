from itertools import combinations


class Solution:
    def get_minimum_difference(self, root: TreeNode | None) -> int:
        nodes = [root]
        for node in nodes:
            nodes.extend(child for child in (node.left, node.right) if child)
        return min(abs(a.val - b.val) for a, b in combinations(nodes, 2))

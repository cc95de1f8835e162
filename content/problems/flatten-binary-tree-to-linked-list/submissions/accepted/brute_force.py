from itertools import pairwise


class Solution:
    def flatten(self, root: TreeNode | None) -> None:
        nodes: list[TreeNode] = []  # in preorder

        def collect(node: TreeNode | None) -> None:
            if node:
                nodes.append(node)
                collect(node.left)
                collect(node.right)

        collect(root)
        for node, following in pairwise(nodes):
            node.left = None
            node.right = following

# Wrong: counts all edges of the tree instead of those on one path.
class Solution:
    def diameter_of_binary_tree(self, root: TreeNode) -> int:
        def length(node: TreeNode | None) -> int:
            if not node:
                return 0
            return sum(1 + length(child) for child in (node.left, node.right) if child)

        return length(root)

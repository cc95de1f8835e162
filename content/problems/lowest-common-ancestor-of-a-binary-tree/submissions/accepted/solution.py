class Solution:
    def lowest_common_ancestor(self, root: TreeNode, p: TreeNode, q: TreeNode) -> TreeNode:
        def find(node: TreeNode | None) -> TreeNode | None:
            """Returns p or q if the subtree contains only one of them, and None for neither."""
            if node is None or node is p or node is q:
                return node
            from_left, from_right = find(node.left), find(node.right)
            if from_left is None:
                return from_right
            return from_left if from_right is None else node

        return find(root)

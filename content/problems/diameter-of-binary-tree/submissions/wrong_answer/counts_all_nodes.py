# Wrong: counts all nodes of the tree instead of the edges on one path.
class Solution:
    def diameter_of_binary_tree(self, root: TreeNode) -> int:
        longest = 0

        def height(node: TreeNode | None) -> int:
            nonlocal longest
            if not node:
                return 0
            left, right = height(node.left), height(node.right)
            longest = max(longest, 1 + left + right)
            return 1 + left + right

        height(root)
        return longest

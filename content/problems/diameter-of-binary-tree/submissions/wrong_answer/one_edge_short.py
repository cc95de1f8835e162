# Wrong: returns one less than the diameter.
class Solution:
    def diameter_of_binary_tree(self, root: TreeNode) -> int:
        longest = 0

        def height(node: TreeNode | None) -> int:
            nonlocal longest
            if not node:
                return 0
            left, right = height(node.left), height(node.right)
            longest = max(longest, left + right)
            return 1 + max(left, right)

        height(root)
        return longest - 1

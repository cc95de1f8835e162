# Wrong: returns 0 when all values are negative.
class Solution:
    def max_path_sum(self, root: TreeNode) -> int:
        best = 0

        def down(node: TreeNode | None) -> int:
            nonlocal best
            if not node:
                return 0
            left = down(node.left)
            right = down(node.right)
            best = max(best, node.val + left + right)
            return max(0, node.val + max(left, right))

        down(root)
        return best

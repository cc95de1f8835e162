# Wrong: doesn't remove a leaf's digit when it backtracks, so later paths have extra digits.
class Solution:
    def sum_numbers(self, root: TreeNode | None) -> int:
        number = 0

        def visit(node):
            nonlocal number
            if not node:
                return 0
            number = number * 10 + node.val
            if not node.left and not node.right:
                return number
            total = visit(node.left) + visit(node.right)
            number //= 10
            return total

        return visit(root)

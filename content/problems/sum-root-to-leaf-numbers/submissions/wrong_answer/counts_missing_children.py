# Wrong: counts a path at every missing child and halves the total, which fails for nodes with one
# child.
class Solution:
    def sum_numbers(self, root: TreeNode | None) -> int:
        def visit(node, number):
            if not node:
                return number
            number = number * 10 + node.val
            return visit(node.left, number) + visit(node.right, number)

        return visit(root, 0) // 2

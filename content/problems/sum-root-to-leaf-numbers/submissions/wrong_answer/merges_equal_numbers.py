# Wrong: counts a number only once, even if several paths spell it.
class Solution:
    def sum_numbers(self, root: TreeNode | None) -> int:
        numbers, stack = set(), [(root, 0)]
        while stack:
            node, prefix = stack.pop()
            number = prefix * 10 + node.val
            if not node.left and not node.right:
                numbers.add(number)
            stack.extend((child, number) for child in (node.left, node.right) if child)
        return sum(numbers)

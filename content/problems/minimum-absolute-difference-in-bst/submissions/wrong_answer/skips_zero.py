# Wrong: skips the difference between 0 and the next larger value.
class Solution:
    def get_minimum_difference(self, root: TreeNode) -> int:
        best = 10**9
        stack = []
        previous = None
        node = root
        while node or stack:
            while node:
                stack.append(node)
                node = node.left
            node = stack.pop()
            if previous:
                best = min(best, node.val - previous)
            previous = node.val
            node = node.right
        return best

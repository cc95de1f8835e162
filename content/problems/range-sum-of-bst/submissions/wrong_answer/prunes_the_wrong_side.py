# Wrong: goes left instead of right when a node's value is below `low`.
class Solution:
    def range_sum_bst(self, root: TreeNode, low: int, high: int) -> int:
        total = 0
        stack = [root]
        while stack:
            node = stack.pop()
            if node is None:
                continue
            if node.val < low:
                stack.append(node.left)
            elif node.val > high:
                stack.append(node.left)
            else:
                total += node.val
                stack.extend((node.left, node.right))
        return total

from collections import deque


class Solution:
    def range_sum_bst(self, root: TreeNode | None, low: int, high: int) -> int:
        queue = deque([root])
        total = 0
        while queue:
            node = queue.popleft()
            if low <= node.val <= high:
                total += node.val
            queue.extend(child for child in (node.left, node.right) if child)
        return total

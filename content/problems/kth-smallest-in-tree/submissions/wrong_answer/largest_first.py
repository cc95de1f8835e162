# Wrong: returns the `k`-th largest value instead of the `k`-th smallest.
class Solution:
    def kth_smallest(self, root: TreeNode, k: int) -> int:
        opened = []
        node = root
        while True:
            while node:
                opened.append(node)
                node = node.right
            node = opened.pop()
            k -= 1
            if k == 0:
                return node.val
            node = node.left

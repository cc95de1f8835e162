# Wrong: counts every node as good.
from math import inf


class Solution:
    def good_nodes(self, root: TreeNode) -> int:
        good = 0
        waiting = [(root, -inf)]
        while waiting:
            node, largest = waiting.pop()
            if node:
                if node.val >= largest:
                    good += 1
                waiting += [(node.left, largest), (node.right, largest)]
        return good

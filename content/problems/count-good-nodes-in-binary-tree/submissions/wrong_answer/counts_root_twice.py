# Wrong: counts one node too many.
class Solution:
    def good_nodes(self, root: TreeNode) -> int:
        good = 1
        waiting = [(root, root.val)]
        while waiting:
            node, largest = waiting.pop()
            if node:
                if node.val >= largest:
                    good += 1
                    largest = node.val
                waiting += [(node.left, largest), (node.right, largest)]
        return good

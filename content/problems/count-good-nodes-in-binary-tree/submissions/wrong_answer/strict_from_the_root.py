# Wrong: counts neither the root nor a node that equals its largest ancestor.
class Solution:
    def good_nodes(self, root: TreeNode) -> int:
        good = 0
        waiting = [(root, root.val)]
        while waiting:
            node, largest = waiting.pop()
            if node:
                if node.val > largest:
                    good += 1
                    largest = node.val
                waiting += [(node.left, largest), (node.right, largest)]
        return good

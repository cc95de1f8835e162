# Wrong: doesn't count a node that equals its largest ancestor.
class Solution:
    def good_nodes(self, root: TreeNode) -> int:
        def count(node: TreeNode | None, largest: float) -> int:
            if not node:
                return 0
            good = 1 if node.val > largest else 0
            largest = max(largest, node.val)
            return good + count(node.left, largest) + count(node.right, largest)

        return count(root, float("-inf"))

# Wrong: measures a subtree's height along its right edge, which doesn't always reach the last
# level.
class Solution:
    def count_nodes(self, root: TreeNode | None) -> int:
        def height(node):
            levels = 0
            while node:
                levels += 1
                node = node.right
            return levels

        count = 0
        node = root
        while node:
            right_height = height(node.right)
            count += 1 << right_height
            node = node.right if height(node.left) == right_height else node.left
        return count

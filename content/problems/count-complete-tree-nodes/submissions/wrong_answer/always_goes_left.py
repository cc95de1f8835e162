# Wrong: assumes the right subtree is always perfect.
class Solution:
    def count_nodes(self, root: TreeNode | None) -> int:
        def height(node):
            levels = 0
            while node:
                levels += 1
                node = node.left
            return levels

        count = 0
        node = root
        while node:
            right_height = height(node.right)
            count += 1 << right_height
            node = node.left
        return count

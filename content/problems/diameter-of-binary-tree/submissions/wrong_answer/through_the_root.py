# Wrong: assumes the longest path goes through the root.
class Solution:
    def diameter_of_binary_tree(self, root: TreeNode) -> int:
        return self.height(root.left) + self.height(root.right)

    def height(self, node: TreeNode | None) -> int:
        return 1 + max(self.height(node.left), self.height(node.right)) if node else 0

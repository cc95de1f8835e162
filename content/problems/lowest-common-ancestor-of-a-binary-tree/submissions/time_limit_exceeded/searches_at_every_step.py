# Too slow: searches the subtrees again after each step down.
class Solution:
    def lowest_common_ancestor(self, root: TreeNode, p: TreeNode, q: TreeNode) -> TreeNode:
        def contains(node: TreeNode | None, wanted: TreeNode) -> bool:
            if node is None:
                return False
            return node is wanted or contains(node.left, wanted) or contains(node.right, wanted)

        for child in (root.left, root.right):
            if contains(child, p) and contains(child, q):
                return self.lowest_common_ancestor(child, p, q)
        return root

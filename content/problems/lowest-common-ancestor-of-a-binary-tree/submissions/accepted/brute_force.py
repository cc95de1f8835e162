def contains(node: TreeNode | None, wanted: TreeNode | None) -> bool:
    if node is None:
        return False
    return node is wanted or contains(node.left, wanted) or contains(node.right, wanted)


class Solution:
    def lowest_common_ancestor(
        self, root: TreeNode | None, p: TreeNode | None, q: TreeNode | None
    ) -> TreeNode | None:
        for child in (root.left, root.right):
            if contains(child, p) and contains(child, q):
                return self.lowest_common_ancestor(child, p, q)
        return root

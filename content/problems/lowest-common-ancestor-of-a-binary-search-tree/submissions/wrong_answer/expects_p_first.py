# Wrong: assumes `p` is smaller than `q`.
class Solution:
    def lowest_common_ancestor(self, root: TreeNode, p: TreeNode, q: TreeNode) -> TreeNode | None:
        node = root
        while node and not p.val <= node.val <= q.val:
            node = node.right if node.val < p.val else node.left
        return node

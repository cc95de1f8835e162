# Wrong: returns the smaller of `p` and `q`, even if it isn't an ancestor of the other.
class Solution:
    def lowest_common_ancestor(self, root: TreeNode, p: TreeNode, q: TreeNode) -> TreeNode | None:
        low = min(p.val, q.val)
        found = None
        node = root
        while node:
            if node.val >= low:
                found = node
                node = node.left
            else:
                node = node.right
        return found

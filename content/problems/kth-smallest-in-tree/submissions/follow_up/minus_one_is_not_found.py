# Follow-up: returns -1 for "not in this subtree", so it overlooks negative values.
class Solution:
    def kth_smallest(self, root: TreeNode, k: int) -> int:
        def search(node):
            nonlocal k
            if node is None:
                return -1
            found = search(node.left)
            if found >= 0:
                return found
            k -= 1
            return node.val if k == 0 else search(node.right)

        return search(root)

# Wrong: treats the value 0 as "not found" and keeps searching.
class Solution:
    def kth_smallest(self, root: TreeNode, k: int) -> int | None:
        self.waiting = k
        return self.visit(root)

    def visit(self, node: TreeNode | None) -> int | None:
        if not node:
            return 0
        found = self.visit(node.left)
        if found:
            return found
        self.waiting -= 1
        if self.waiting <= 0:
            return node.val
        return self.visit(node.right)

# Wrong: returns the maximum instead of stopping at the `k`-th value.
class Solution:
    def kth_smallest(self, root: TreeNode, k: int) -> int:
        def values(node: TreeNode | None) -> list[int]:
            if not node:
                return []
            return values(node.left) + [node.val] + values(node.right)

        return values(root)[-1]

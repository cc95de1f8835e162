# Wrong: goes one value too far, as if `k` started at 0.
class Solution:
    def kth_smallest(self, root: TreeNode, k: int) -> int:
        def values(node: TreeNode | None) -> list[int]:
            if not node:
                return []
            return values(node.left) + [node.val] + values(node.right)

        return values(root)[k]

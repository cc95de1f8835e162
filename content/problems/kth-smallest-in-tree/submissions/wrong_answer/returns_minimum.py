# Wrong: returns the minimum, whatever `k` is.
class Solution:
    def kth_smallest(self, root: TreeNode, k: int) -> int:
        def values(node: TreeNode | None) -> list[int]:
            if not node:
                return []
            return values(node.left) + [node.val] + values(node.right)

        return values(root)[0]

# Wrong: counts the nodes in preorder, which isn't sorted order.
class Solution:
    def kth_smallest(self, root: TreeNode, k: int) -> int:
        def values(node: TreeNode | None) -> list[int]:
            if not node:
                return []
            return [node.val] + values(node.left) + values(node.right)

        return values(root)[k - 1]

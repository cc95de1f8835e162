# Wrong: counts the nodes in postorder, which isn't sorted order.
class Solution:
    def kth_smallest(self, root: TreeNode, k: int) -> int:
        def values(node: TreeNode | None) -> list[int]:
            if not node:
                return []
            return values(node.left) + values(node.right) + [node.val]

        return values(root)[k - 1]

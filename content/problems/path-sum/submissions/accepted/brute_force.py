class Solution:
    def has_path_sum(self, root: TreeNode | None, target_sum: int) -> bool:
        def sums(node: TreeNode | None) -> list[int]:
            if not node:
                return []
            below = sums(node.left) + sums(node.right)
            return [total + node.val for total in below] if below else [node.val]

        return target_sum in sums(root)

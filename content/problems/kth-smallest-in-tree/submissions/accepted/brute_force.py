class Solution:
    def kth_smallest(self, root: TreeNode | None, k: int) -> int:
        values: list[int] = []

        def collect(node: TreeNode | None) -> None:
            if node:
                values.append(node.val)
                collect(node.left)
                collect(node.right)

        collect(root)
        return sorted(values)[k - 1]

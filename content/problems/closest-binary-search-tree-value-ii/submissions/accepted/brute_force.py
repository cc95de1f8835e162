class Solution:
    def closest_k_values(self, root: TreeNode | None, target: float, k: int) -> list[int]:
        values: list[int] = []

        def collect(node: TreeNode | None) -> None:
            if node:
                values.append(node.val)
                collect(node.left)
                collect(node.right)

        collect(root)
        values.sort(key=lambda value: abs(value - target))
        return values[:k]

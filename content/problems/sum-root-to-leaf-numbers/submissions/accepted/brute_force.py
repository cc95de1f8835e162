class Solution:
    def sum_numbers(self, root: TreeNode | None) -> int:
        def paths(node: TreeNode | None) -> list[str]:
            if not node:
                return []
            digit = str(node.val)
            below = paths(node.left) + paths(node.right)
            return [digit + rest for rest in below] if below else [digit]

        return sum(int(path) for path in paths(root))

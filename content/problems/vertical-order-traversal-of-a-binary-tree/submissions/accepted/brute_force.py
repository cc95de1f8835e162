class Solution:
    def vertical_traversal(self, root: TreeNode | None) -> list[list[int]]:
        def height(node: TreeNode | None) -> int:
            return 1 + max(height(node.left), height(node.right)) if node else 0

        def find(node: TreeNode | None, down: int, right: int) -> list[int]:
            if not node or abs(right) > down:
                return []
            if down == 0:
                return [node.val]
            return find(node.left, down - 1, right + 1) + find(node.right, down - 1, right - 1)

        rows = height(root)
        result = []
        for column in range(-rows, rows + 1):
            values = []
            for row in range(rows):
                values += sorted(find(root, row, column))
            if values:
                result.append(values)
        return result

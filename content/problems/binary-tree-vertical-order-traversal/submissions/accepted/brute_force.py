from collections import defaultdict


class Solution:
    def vertical_order(self, root: TreeNode | None) -> list[list[int]]:
        positions: list[tuple[int, int, int]] = []

        def collect(node: TreeNode | None, column: int, depth: int) -> None:
            if node:
                positions.append((column, depth, node.val))
                collect(node.left, column - 1, depth + 1)
                collect(node.right, column + 1, depth + 1)

        collect(root, 0, 0)
        positions.sort(key=lambda position: position[:2])  # stable, so ties stay left to right
        columns = defaultdict(list)
        for column, _, value in positions:
            columns[column].append(value)
        return list(columns.values())

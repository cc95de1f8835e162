# Wrong: assumes following left children leads to the leftmost column.
class Solution:
    def vertical_order(self, root: TreeNode | None) -> list[list[int]]:
        if not root:
            return []
        columns = {}
        queue = [(root, 0)]
        for node, column in queue:
            if node:
                columns.setdefault(column, []).append(node.val)
                queue += [(node.left, column - 1), (node.right, column + 1)]
        leftmost = 0
        while root.left:
            root = root.left
            leftmost -= 1
        return [columns[column] for column in range(leftmost, max(columns) + 1)]

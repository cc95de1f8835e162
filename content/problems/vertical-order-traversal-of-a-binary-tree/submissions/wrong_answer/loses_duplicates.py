# Wrong: drops duplicate values that share a row and a column.
class Solution:
    def vertical_traversal(self, root: TreeNode | None) -> list[list[int]]:
        columns, queue = {}, [(root, 0, 0)]
        for node, row, column in queue:
            if node:
                columns.setdefault(column, set()).add((row, node.val))
                queue += [(node.left, row + 1, column - 1), (node.right, row + 1, column + 1)]
        return [[value for _, value in sorted(columns[c])] for c in sorted(columns)]

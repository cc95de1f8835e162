# Wrong: assumes depth-first search reaches a column's rows from top to bottom.
class Solution:
    def vertical_traversal(self, root: TreeNode | None) -> list[list[int]]:
        columns, stack = {}, [(root, 0, 0)]
        while stack:
            node, row, column = stack.pop()
            if node:
                columns.setdefault(column, {}).setdefault(row, []).append(node.val)
                stack += [(node.right, row + 1, column + 1), (node.left, row + 1, column - 1)]
        return [[v for tied in columns[c].values() for v in sorted(tied)] for c in sorted(columns)]

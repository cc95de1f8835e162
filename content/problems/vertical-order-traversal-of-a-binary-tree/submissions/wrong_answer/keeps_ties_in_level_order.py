# Wrong: lists nodes that share a position from left to right instead of by value.
class Solution:
    def vertical_traversal(self, root: TreeNode | None) -> list[list[int]]:
        columns, queue = {}, [(root, 0)]
        for node, column in queue:
            if node:
                columns.setdefault(column, []).append(node.val)
                queue += [(node.left, column - 1), (node.right, column + 1)]
        return [columns[column] for column in sorted(columns)]

# Wrong: returns the columns in the order it finds them instead of from left to right.
class Solution:
    def vertical_order(self, root: TreeNode | None) -> list[list[int]]:
        columns = {}
        queue = [(root, 0)]
        for node, column in queue:
            if node:
                columns.setdefault(column, []).append(node.val)
                queue += [(node.left, column - 1), (node.right, column + 1)]
        return list(columns.values())

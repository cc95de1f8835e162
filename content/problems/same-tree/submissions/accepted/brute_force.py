class Solution:
    def is_same_tree(self, p: TreeNode | None, q: TreeNode | None) -> bool:
        def preorder(node: TreeNode | None, values: list[int | None]) -> list[int | None]:
            if node:
                values.append(node.val)
                preorder(node.left, values)
                preorder(node.right, values)
            else:
                values.append(None)  # the missing children determine the shape
            return values

        return preorder(p, []) == preorder(q, [])

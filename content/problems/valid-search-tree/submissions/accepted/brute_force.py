class Solution:
    def is_valid_bst(self, root: TreeNode | None) -> bool:
        return root is None or (
            all(key < root.val for key in self._keys(root.left))
            and all(key > root.val for key in self._keys(root.right))
            and self.is_valid_bst(root.left)
            and self.is_valid_bst(root.right)
        )

    def _keys(self, root: TreeNode | None) -> list[int]:
        nodes = [root] if root else []
        for node in nodes:
            nodes.extend(child for child in (node.left, node.right) if child)
        return [node.val for node in nodes]

# Wrong: reports that no values remain when the next one is on the tree's rightmost path.
class BSTIterator:
    def __init__(self, root: TreeNode | None) -> None:
        self._stack: list[TreeNode] = []
        self._push_left_edge(root)

    def next(self) -> int:
        node = self._stack.pop()
        self._push_left_edge(node.right)
        return node.val

    def has_next(self) -> bool:
        return len(self._stack) > 1

    def _push_left_edge(self, node: TreeNode | None) -> None:
        while node:
            self._stack.append(node)
            node = node.left

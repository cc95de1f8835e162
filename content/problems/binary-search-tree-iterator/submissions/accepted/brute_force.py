from collections import deque


class BSTIterator:
    def __init__(self, root: TreeNode | None):
        self._values: deque[int] = deque()
        self._collect(root)

    def next(self) -> int:
        return self._values.popleft()

    def has_next(self) -> bool:
        return bool(self._values)

    def _collect(self, node: TreeNode | None) -> None:
        if node:
            self._collect(node.left)
            self._values.append(node.val)
            self._collect(node.right)

from itertools import pairwise


class Solution:
    def connect(self, root: Node | None) -> Node | None:
        def collect(node: Node | None, depth: int) -> list[Node]:
            if not node:
                return []
            if depth == 0:
                return [node]
            return collect(node.left, depth - 1) + collect(node.right, depth - 1)

        depth = 0
        while level := collect(root, depth):
            for left, right in pairwise(level):
                left.next = right
            depth += 1
        return root

from collections import deque


class Solution:
    def serialize(self, root: TreeNode | None) -> str:
        parts = []
        queue = deque([root])
        while queue:
            if node := queue.popleft():
                parts.append(str(node.val))
                queue.extend((node.left, node.right))
            else:
                parts.append("#")
        return " ".join(parts)

    def deserialize(self, data: str) -> TreeNode | None:
        nodes = (None if part == "#" else TreeNode(int(part)) for part in data.split())
        root = next(nodes)
        queue = deque([root])
        while queue:
            if node := queue.popleft():
                node.left = next(nodes)
                node.right = next(nodes)
                queue.extend((node.left, node.right))
        return root

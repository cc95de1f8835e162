# Follow-up: follows the path from both roots again for each node, which takes n²/2 steps in a chain.
class Solution:
    def is_same_tree(self, p: TreeNode | None, q: TreeNode | None) -> bool:
        paths = [""]
        while paths:
            path = paths.pop()
            a, b = self.follow(p, path), self.follow(q, path)
            if not a and not b:
                continue
            if not a or not b or a.val != b.val:
                return False
            paths += [path + "L", path + "R"]
        return True

    def follow(self, node: TreeNode | None, path: str) -> TreeNode | None:
        for side in path:
            node = node.left if side == "L" else node.right
        return node

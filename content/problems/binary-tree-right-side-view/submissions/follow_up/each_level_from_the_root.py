# Follow-up: builds each level from the root again, which takes n²/2 steps in a chain.
class Solution:
    def right_side_view(self, root: TreeNode | None) -> list[int]:
        visible = []
        while level := self.level(root, len(visible)):
            visible.append(level[-1].val)
        return visible

    def level(self, root: TreeNode | None, depth: int) -> list[TreeNode]:
        level = [root] if root else []
        for _ in range(depth):
            level = [child for node in level for child in (node.left, node.right) if child]
        return level

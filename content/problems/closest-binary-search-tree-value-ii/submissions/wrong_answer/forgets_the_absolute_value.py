# Wrong: compares signed differences, so any value below the target beats any value above it.
import math


class Solution:
    def closest_k_values(self, root: TreeNode | None, target: float, k: int) -> list[int]:
        below, above = [], []

        def descend(node: TreeNode | None) -> None:
            while node:
                if node.val < target:
                    below.append(node)
                    node = node.right
                else:
                    above.append(node)
                    node = node.left

        def distance(stack: list[TreeNode]) -> float:
            return stack[-1].val - target if stack else math.inf

        descend(root)
        closest = []
        for _ in range(k):
            take_below = distance(below) < distance(above)
            node = below.pop() if take_below else above.pop()
            closest.append(node.val)
            descend(node.left if take_below else node.right)
        return closest

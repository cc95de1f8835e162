# Wrong: treats both children of a chosen node as the next closest candidates, so it repeats some
# values and misses others.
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
            return abs(stack[-1].val - target) if stack else math.inf

        descend(root)
        closest = []
        for _ in range(k):
            take_below = distance(below) < distance(above)
            node = below.pop() if take_below else above.pop()
            closest.append(node.val)
            side = below if take_below else above
            side.extend(child for child in (node.left, node.right) if child)
        return closest

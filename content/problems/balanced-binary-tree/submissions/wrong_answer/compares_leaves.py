# Wrong: compares the shortest and longest paths in the whole tree, which is too strict.
class Solution:
    def is_balanced(self, root: TreeNode | None) -> bool:
        depths = []
        waiting = [(root, 0)]
        while waiting:
            node, depth = waiting.pop()
            if node:
                waiting += [(node.left, depth + 1), (node.right, depth + 1)]
            else:
                depths.append(depth)
        return max(depths) - min(depths) <= 1

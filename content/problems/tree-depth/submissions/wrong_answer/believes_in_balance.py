# Wrong: computes the depth from the number of nodes, as if the tree were complete.
class Solution:
    def max_depth(self, root: TreeNode | None) -> int:
        nodes = 0
        waiting = [root]
        while waiting:
            node = waiting.pop()
            if node:
                nodes += 1
                waiting += [node.left, node.right]
        return nodes.bit_length()

# Wrong: moves both nodes up together, although they may be at different depths.
class Solution:
    def lowest_common_ancestor(self, root: TreeNode, p: TreeNode, q: TreeNode) -> TreeNode:
        parents, nodes = {root: root}, [root]
        for node in nodes:
            for child in filter(None, (node.left, node.right)):
                parents[child] = node
                nodes.append(child)
        while p is not q:
            p, q = parents[p], parents[q]
        return p

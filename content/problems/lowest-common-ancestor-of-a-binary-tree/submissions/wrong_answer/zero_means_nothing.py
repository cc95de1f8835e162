# Wrong: treats a node with the value 0 as not found.
class Solution:
    def lowest_common_ancestor(self, root: TreeNode, p: TreeNode, q: TreeNode) -> TreeNode:
        nodes = {0: root}

        def find(node: TreeNode | None) -> int:
            if node is None:
                return 0
            nodes[node.val] = node
            if node is p or node is q:
                return node.val
            left, right = find(node.left), find(node.right)
            return node.val if left and right else left or right

        return nodes[find(root)]

class Solution:
    def is_valid_bst(self, root: TreeNode | None) -> bool:
        ancestors: list[TreeNode] = []  # whose left subtree is being visited
        previous = None
        node = root
        while node or ancestors:
            while node:
                ancestors.append(node)
                node = node.left
            node = ancestors.pop()
            if previous and node.val <= previous.val:
                return False
            previous = node
            node = node.right
        return True

def contains(node: TreeNode | None, number: int) -> bool:
    if node is None:
        return False
    return node.val == number or contains(node.left, number) or contains(node.right, number)


class Solution:
    def lowest_common_ancestor(self, root: TreeNode | None, p: int, q: int) -> int:
        node = root
        while True:
            if contains(node.left, p) and contains(node.left, q):
                node = node.left
            elif contains(node.right, p) and contains(node.right, q):
                node = node.right
            else:
                return node.val

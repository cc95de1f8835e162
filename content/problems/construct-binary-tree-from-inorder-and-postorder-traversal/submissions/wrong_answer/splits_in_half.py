# Wrong: assumes the tree is balanced.
class Solution:
    def build_tree(self, inorder: list[int], postorder: list[int]) -> TreeNode:
        roots = reversed(postorder)

        def build(first, last):
            if first > last:
                return None
            node = TreeNode(next(roots))
            middle = (first + last) // 2
            node.right = build(middle + 1, last)
            node.left = build(first, middle - 1)
            return node

        return build(0, len(inorder) - 1)

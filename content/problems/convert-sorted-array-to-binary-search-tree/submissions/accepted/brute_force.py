class Solution:
    def sorted_array_to_bst(self, nums: list[int]) -> TreeNode | None:
        values = iter(nums)

        def shape(number: int) -> TreeNode | None:
            """Numbers the nodes level by level: the children of node i are 2i and 2i + 1."""
            if number > len(nums):
                return None
            return TreeNode(0, shape(2 * number), shape(2 * number + 1))

        def fill(node: TreeNode | None) -> None:
            if node:
                fill(node.left)
                node.val = next(values)
                fill(node.right)

        root = shape(1)
        fill(root)
        return root

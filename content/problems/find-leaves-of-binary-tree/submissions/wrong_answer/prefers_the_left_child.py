# Wrong: assumes a left subtree is at least as tall as its sibling.
class Solution:
    def find_leaves(self, root: TreeNode | None) -> list[list[int]]:
        rounds = []

        def collect(node: TreeNode | None) -> int:
            if node is None:
                return -1
            left, right = collect(node.left), collect(node.right)
            height = 1 + (left if node.left else right)
            if height == len(rounds):
                rounds.append([])
            rounds[height].append(node.val)
            return height

        collect(root)
        return rounds

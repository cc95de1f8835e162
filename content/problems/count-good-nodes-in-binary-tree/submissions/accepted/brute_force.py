class Solution:
    def good_nodes(self, root: TreeNode | None) -> int:
        ancestors: list[int] = []

        def count(node: TreeNode | None) -> int:
            if node is None:
                return 0
            good = int(all(value <= node.val for value in ancestors))
            ancestors.append(node.val)
            good += count(node.left) + count(node.right)
            ancestors.pop()
            return good

        return count(root)

# Wrong: rounds each average to two decimal places.
class Solution:
    def average_of_levels(self, root: TreeNode) -> list[float]:
        averages = []
        level = [root]
        while level:
            averages.append(sum(node.val for node in level) / len(level))
            level = [child for node in level for child in (node.left, node.right) if child]
        return [round(average, 2) for average in averages]

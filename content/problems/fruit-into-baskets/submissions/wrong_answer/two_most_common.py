from collections import Counter


# Wrong: counts the two most common types, as if you could skip the trees in between.
class Solution:
    def total_fruit(self, fruits: list[int]) -> int:
        return sum(count for _, count in Counter(fruits).most_common(2))

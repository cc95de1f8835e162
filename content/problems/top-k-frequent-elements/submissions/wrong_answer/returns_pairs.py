# Wrong: returns each value together with its count instead of just the value.
from collections import Counter


class Solution:
    def top_k_frequent(self, nums: list[int], k: int) -> list[int]:
        counts = Counter(nums)
        return counts.most_common(k)

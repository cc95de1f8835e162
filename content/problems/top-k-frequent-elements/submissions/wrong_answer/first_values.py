# Wrong: returns the first `k` distinct values, however often they appear.
from collections import Counter


class Solution:
    def top_k_frequent(self, nums: list[int], k: int) -> list[int]:
        counts = Counter(nums)
        return list(counts)[:k]

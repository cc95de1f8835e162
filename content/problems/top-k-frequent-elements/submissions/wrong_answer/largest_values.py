# Wrong: returns the `k` largest values instead of the most frequent.
from collections import Counter


class Solution:
    def top_k_frequent(self, nums: list[int], k: int) -> list[int]:
        counts = Counter(nums)
        return sorted(counts, reverse=True)[:k]

# Wrong: returns the values that appear more than `k` times.
from collections import Counter


class Solution:
    def top_k_frequent(self, nums: list[int], k: int) -> list[int]:
        counts = Counter(nums)
        return [num for num in counts if counts[num] > k]

# Wrong: fails when all elements are equal, so that a count is as large as the array's length.
from collections import Counter


class Solution:
    def top_k_frequent(self, nums: list[int], k: int) -> list[int]:
        buckets: list[list[int]] = [[] for _ in nums]
        for num, count in Counter(nums).items():
            buckets[count].append(num)
        return [num for bucket in reversed(buckets) for num in bucket][:k]

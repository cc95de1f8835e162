# Wrong: keeps only one value for each count, so it loses tied values.
from collections import Counter


class Solution:
    def top_k_frequent(self, nums: list[int], k: int) -> list[int]:
        counts = Counter(nums)
        by_count = {count: num for num, count in counts.items()}
        ranked = sorted(by_count)
        return [by_count[ranked.pop()] for _ in range(k)]

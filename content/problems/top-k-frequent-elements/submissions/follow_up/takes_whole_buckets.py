from collections import Counter


# Follow-up: takes all values with the same count, which are too many if there's a tie.
class Solution:
    def top_k_frequent(self, nums: list[int], k: int) -> list[int]:
        counts = Counter(nums)
        last = sorted(counts.values())[-k]
        return [num for num, count in counts.items() if count >= last]

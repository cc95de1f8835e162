class Solution:
    def top_k_frequent(self, nums: list[int], k: int) -> list[int]:
        counts = {num: nums.count(num) for num in set(nums)}  # a full scan for each value
        top = []
        for _ in range(k):
            best = max(counts, key=counts.get)
            top.append(best)
            del counts[best]
        return top

class Solution:
    def find_max_average(self, nums: list[int], k: int) -> float:
        best = max(sum(nums[start : start + k]) for start in range(len(nums) - k + 1))
        return best / k

# Wrong: finds the longest decreasing subsequence.
class Solution:
    def length_of_lis(self, nums: list[int]) -> int:
        lengths = [1] * len(nums)
        for i in reversed(range(len(nums))):
            for j in range(i + 1, len(nums)):
                if nums[i] > nums[j]:
                    lengths[i] = max(lengths[i], lengths[j] + 1)
        return max(lengths)

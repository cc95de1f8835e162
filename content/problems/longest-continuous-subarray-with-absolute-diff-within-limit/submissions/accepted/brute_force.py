class Solution:
    def longest_subarray(self, nums: list[int], limit: int) -> int:
        longest = 0
        for start in range(len(nums)):
            low = high = nums[start]
            for end in range(start, len(nums)):
                low = min(low, nums[end])
                high = max(high, nums[end])
                if high - low <= limit:
                    longest = max(longest, end - start + 1)
        return longest

# Wrong: discards the whole window when a new value breaks the limit, although part of it may still
# fit.
class Solution:
    def longest_subarray(self, nums: list[int], limit: int) -> int:
        low = high = nums[0]
        longest = length = 0
        for value in nums:
            low, high = min(low, value), max(high, value)
            if high - low > limit:
                low = high = value
                length = 0
            length += 1
            longest = max(longest, length)
        return longest

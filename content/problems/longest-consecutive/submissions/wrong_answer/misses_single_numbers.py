# Wrong: returns 0 instead of 1 when no two numbers are consecutive.
class Solution:
    def longest_consecutive(self, nums: list[int]) -> int:
        if not nums:
            return 0
        ordered = sorted(set(nums))
        longest, length = 0, 1
        for previous, num in zip(ordered, ordered[1:]):
            if num == previous + 1:
                length += 1
                longest = max(longest, length)
            else:
                length = 1
        return longest

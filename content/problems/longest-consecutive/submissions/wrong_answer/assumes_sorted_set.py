# Wrong: assumes a hash set keeps its numbers in sorted order.
class Solution:
    def longest_consecutive(self, nums: list[int]) -> int:
        if not nums:
            return 0
        ordered = list(set(nums))
        longest = length = 1
        for previous, num in zip(ordered, ordered[1:]):
            if num == previous + 1:
                length += 1
                longest = max(longest, length)
            else:
                length = 1
        return longest

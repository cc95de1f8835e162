# Wrong: records a sequence's length only at a gap, so it misses the last sequence.
class Solution:
    def longest_consecutive(self, nums: list[int]) -> int:
        if not nums:
            return 0
        ordered = sorted(set(nums))
        longest = length = 1
        for previous, num in zip(ordered, ordered[1:]):
            if num == previous + 1:
                length += 1
            else:
                longest = max(longest, length)
                length = 1
        return longest

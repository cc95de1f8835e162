# Wrong: returns the length of the last sequence instead of the longest.
class Solution:
    def longest_consecutive(self, nums: list[int]) -> int:
        if not nums:
            return 0
        ordered = sorted(set(nums))
        length = 1
        for previous, num in zip(ordered, ordered[1:]):
            if num == previous + 1:
                length += 1
            else:
                length = 1
        return length

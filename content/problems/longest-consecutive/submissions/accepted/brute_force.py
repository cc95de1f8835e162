class Solution:
    def longest_consecutive(self, nums: list[int]) -> int:
        longest = 0
        for num in nums:
            length = 0
            while num + length in nums:  # scans the list
                length += 1
            longest = max(longest, length)
        return longest

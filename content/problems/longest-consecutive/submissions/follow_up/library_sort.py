# Lets the library sort the numbers, and then counts neighbors.
class Solution:
    def longest_consecutive(self, nums: list[int]) -> int:
        longest, length, previous = 0, 0, None
        for number in sorted(set(nums)):
            length = length + 1 if number - 1 == previous else 1
            longest, previous = max(longest, length), number
        return longest

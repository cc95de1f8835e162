# Wrong: discards all larger numbers when a smaller one arrives, losing subsequences that could
# still grow.
class Solution:
    def length_of_lis(self, nums: list[int]) -> int:
        ends: list[int] = []
        longest = 0
        for num in nums:
            while ends and ends[-1] >= num:
                ends.pop()
            ends.append(num)
            longest = max(longest, len(ends))
        return longest

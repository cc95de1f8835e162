# Wrong: greedily puts the largest remaining element in the subset with the smaller sum.
class Solution:
    def can_partition(self, nums: list[int]) -> bool:
        left = right = 0
        for num in sorted(nums, reverse=True):
            if left <= right:
                left += num
            else:
                right += num
        return left == right

# Wrong: leaves the caller's array unchanged instead of sorting it in place.
class Solution:
    def sort_colors(self, nums: list[int]) -> None:
        nums = [0] * nums.count(0) + [1] * nums.count(1) + [2] * nums.count(2)

# Wrong: assigns a new list to the name, so the caller's list doesn't change.
class Solution:
    def sort_colors(self, nums: list[int]) -> None:
        nums = [0] * nums.count(0) + [1] * nums.count(1) + [2] * nums.count(2)

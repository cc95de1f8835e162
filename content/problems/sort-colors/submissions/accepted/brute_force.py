class Solution:
    def sort_colors(self, nums: list[int]) -> None:
        nums.sort()

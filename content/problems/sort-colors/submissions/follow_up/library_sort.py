# Follow-up: leaves the work to the library.
class Solution:
    def sort_colors(self, nums: list[int]) -> None:
        nums.sort()

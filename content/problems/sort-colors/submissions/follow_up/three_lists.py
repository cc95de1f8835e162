# Follow-up: copies the values into new lists.
class Solution:
    def sort_colors(self, nums: list[int]) -> None:
        nums[:] = [num for color in range(3) for num in nums if num == color]

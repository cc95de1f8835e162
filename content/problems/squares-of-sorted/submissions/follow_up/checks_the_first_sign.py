# Follow-up: looks at the first number without checking that there is one.
class Solution:
    def sorted_squares(self, nums: list[int]) -> list[int]:
        squares = [num * num for num in nums]
        return squares if nums[0] >= 0 else sorted(squares)

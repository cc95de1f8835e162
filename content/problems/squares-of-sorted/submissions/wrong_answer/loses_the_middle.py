# Wrong: skips the smallest square and leaves a 0 in its place.
class Solution:
    def sorted_squares(self, nums: list[int]) -> list[int]:
        squares = [0] * len(nums)
        left, right = 0, len(nums) - 1
        place = right
        while left < right:
            if abs(nums[left]) > abs(nums[right]):
                squares[place] = nums[left] ** 2
                left += 1
            else:
                squares[place] = nums[right] ** 2
                right -= 1
            place -= 1
        return squares

# Wrong: leaves the caller's array unchanged instead of modifying it in place.
class Solution:
    def move_zeroes(self, nums: list[int]) -> None:
        records = [record for record in nums if record != 0]
        nums = records + [0] * (len(nums) - len(records))

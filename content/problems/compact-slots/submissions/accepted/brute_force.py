class Solution:
    def move_zeroes(self, nums: list[int]) -> None:
        compacted = [value for value in nums if value != 0]
        nums[:] = compacted + [0] * nums.count(0)

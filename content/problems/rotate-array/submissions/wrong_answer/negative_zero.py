# Wrong: doubles the array when `k` is a multiple of its length.
class Solution:
    def rotate(self, nums: list[int], k: int) -> None:
        k %= len(nums)
        nums[:] = nums[-k:] + nums[:len(nums) - k]

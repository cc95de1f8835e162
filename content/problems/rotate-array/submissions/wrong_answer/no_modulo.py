# Wrong: leaves the array unchanged when `k` is larger than its length.
class Solution:
    def rotate(self, nums: list[int], k: int) -> None:
        nums[:] = nums[-k:] + nums[:-k]

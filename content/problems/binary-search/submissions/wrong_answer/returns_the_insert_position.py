from bisect import bisect_left


# Wrong: returns the insertion point instead of -1 when the target is missing.
class Solution:
    def search(self, nums: list[int], target: int) -> int:
        return bisect_left(nums, target)

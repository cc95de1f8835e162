# Follow-up: removes the first element until it's the target, and each removal moves all the others.
class Solution:
    def search(self, nums: list[int], target: int) -> int:
        removed = 0
        while nums and nums[0] < target:
            nums.pop(0)
            removed += 1
        return removed if nums and nums[0] == target else -1

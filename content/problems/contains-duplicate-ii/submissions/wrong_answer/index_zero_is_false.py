# Wrong: treats the value at index 0 as never seen.
class Solution:
    def contains_nearby_duplicate(self, nums: list[int], k: int) -> bool:
        seen = {}
        for i, value in enumerate(nums):
            if seen.get(value) and i - seen[value] <= k:
                return True
            seen[value] = i
        return False

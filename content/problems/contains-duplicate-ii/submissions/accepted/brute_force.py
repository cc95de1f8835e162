class Solution:
    def contains_nearby_duplicate(self, nums: list[int], k: int) -> bool:
        for i in range(len(nums)):
            for j in range(max(0, i - k), i):
                if nums[i] == nums[j]:
                    return True
        return False

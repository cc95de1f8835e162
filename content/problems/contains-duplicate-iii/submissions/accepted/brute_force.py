class Solution:
    def contains_nearby_almost_duplicate(
        self, nums: list[int], index_diff: int, value_diff: int
    ) -> bool:
        for i in range(len(nums)):
            for j in range(max(0, i - index_diff), i):
                if abs(nums[i] - nums[j]) <= value_diff:
                    return True
        return False

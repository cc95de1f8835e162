# Wrong: misses the pair when it includes index 0.
class Solution:
    def two_sum(self, nums: list[int], target: int) -> list[int]:
        index_of: dict[int, int] = {}
        for i, num in enumerate(nums):
            partner = index_of.get(target - num)
            if partner:
                return [partner, i]
            index_of[num] = i
        return []

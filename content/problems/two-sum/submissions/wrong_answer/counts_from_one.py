# Wrong: returns indices that start at 1 instead of 0.
class Solution:
    def two_sum(self, nums: list[int], target: int) -> list[int]:
        index_of: dict[int, int] = {}
        for i, num in enumerate(nums):
            partner = index_of.get(target - num)
            if partner is not None:
                return [partner + 1, i + 1]
            index_of[num] = i
        raise ValueError(f"no pair adds up to {target}")

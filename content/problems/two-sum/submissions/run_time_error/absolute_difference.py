# Wrong: drops the sign of the complement, which fails for negative numbers.
class Solution:
    def two_sum(self, nums: list[int], target: int) -> list[int]:
        index_of: dict[int, int] = {}
        for i, num in enumerate(nums):
            partner = index_of.get(abs(target - num))
            if partner is not None:
                return [partner, i]
            index_of[num] = i
        raise ValueError(f"no pair adds up to {target}")

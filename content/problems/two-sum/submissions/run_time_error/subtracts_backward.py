# Wrong: subtracts the target from each number instead of the number from the target.
class Solution:
    def two_sum(self, nums: list[int], target: int) -> list[int]:
        index_of: dict[int, int] = {}
        for i, num in enumerate(nums):
            partner = index_of.get(num - target)
            if partner is not None:
                return [partner, i]
            index_of[num] = i
        raise ValueError(f"no pair adds up to {target}")

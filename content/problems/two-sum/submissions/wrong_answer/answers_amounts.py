# Wrong: returns the two values instead of their indices.
class Solution:
    def two_sum(self, nums: list[int], target: int) -> list[int]:
        seen: set[int] = set()
        for amount in nums:
            if target - amount in seen:
                return [target - amount, amount]
            seen.add(amount)
        return []

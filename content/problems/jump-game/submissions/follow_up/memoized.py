from functools import cache


# Solves each index only once, but tries up to n jumps from there: n² steps.
class Solution:
    def can_jump(self, nums: list[int]) -> bool:
        @cache
        def leads_to_end(i: int) -> bool:
            if i >= len(nums) - 1:
                return True
            return any(leads_to_end(i + jump) for jump in range(1, nums[i] + 1))

        return leads_to_end(0)

# Wrong: greedily robs the richest house that's still available.
class Solution:
    def rob(self, nums: list[int]) -> int:
        used: set[int] = set()
        for slot in sorted(range(len(nums)), key=lambda slot: -nums[slot]):
            if slot - 1 not in used and slot + 1 not in used:
                used.add(slot)
        return sum(nums[slot] for slot in used)

# Wrong: discards a sum when the next number doesn't fit, instead of skipping that number.
class Solution:
    def can_partition(self, nums: list[int]) -> bool:
        half, odd = divmod(sum(nums), 2)
        if odd:
            return False
        sums = {0}
        for num in nums:
            sums = {total for total in sums if total == half or total + num <= half}
            sums |= {total + num for total in sums}
        return half in sums

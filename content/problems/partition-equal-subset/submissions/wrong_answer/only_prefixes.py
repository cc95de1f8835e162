# Wrong: only tries to split the array into a prefix and a suffix.
class Solution:
    def can_partition(self, nums: list[int]) -> bool:
        half, odd = divmod(sum(nums), 2)
        if odd:
            return False
        sums = {0}
        for num in nums:
            sums.add(max(sums) + num)
        return half in sums

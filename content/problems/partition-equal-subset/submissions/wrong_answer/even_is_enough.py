# Wrong: accepts every array with an even total.
class Solution:
    def can_partition(self, nums: list[int]) -> bool:
        half, odd = divmod(sum(nums), 2)
        if odd:
            return False
        sums = {0}
        for num in nums:
            sums |= {total + num for total in sums}
        return 2 * half in sums

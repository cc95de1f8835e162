class Solution:
    def can_partition(self, nums: list[int]) -> bool:
        half, odd = divmod(sum(nums), 2)
        if odd:
            return False
        reachable = [True] + [False] * half
        for num in nums:
            # Go down, so that each number is used at most once.
            for total in range(half, num - 1, -1):
                if reachable[total - num]:
                    reachable[total] = True
        return reachable[half]

class Solution:
    def can_partition_k_subsets(self, nums: list[int], k: int) -> bool:
        target, remainder = divmod(sum(nums), k)
        sums = [0] * k

        def assign(i: int) -> bool:
            if i == len(nums):
                return True
            for group in range(k):
                sums[group] += nums[i]
                if sums[group] <= target and assign(i + 1):
                    return True
                sums[group] -= nums[i]
            return False

        return remainder == 0 and assign(0)

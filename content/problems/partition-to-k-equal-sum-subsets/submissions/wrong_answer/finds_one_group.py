# Wrong: assumes the other groups exist if one does.
class Solution:
    def can_partition_k_subsets(self, nums: list[int], k: int) -> bool:
        target, remainder = divmod(sum(nums), k)
        if remainder:
            return False
        filled = [-1] * (1 << len(nums))
        filled[0] = 0
        for used, current in enumerate(filled):
            if current < 0:
                continue
            for i, value in enumerate(nums):
                if not used & (1 << i) and current + value <= target:
                    filled[used | (1 << i)] = (current + value) % target
        return 0 in filled[1:]

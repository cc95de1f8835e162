# Wrong: returns the k-th smallest value instead of the k-th largest.
class Solution:
    def find_kth_largest(self, nums: list[int], k: int) -> int:
        return sorted(nums)[k - 1]

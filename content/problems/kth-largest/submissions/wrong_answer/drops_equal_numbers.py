# Wrong: counts equal values only once.
class Solution:
    def find_kth_largest(self, nums: list[int], k: int) -> int:
        different = sorted(set(nums), reverse=True)
        return different[min(k, len(different)) - 1]

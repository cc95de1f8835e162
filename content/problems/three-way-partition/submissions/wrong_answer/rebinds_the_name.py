# Wrong: leaves the caller's array unchanged instead of modifying it in place.
class Solution:
    def partition(self, nums: list[int], pivot: int) -> None:
        smaller = [num for num in nums if num < pivot]
        larger = [num for num in nums if num > pivot]
        nums = smaller + [pivot] * (len(nums) - len(smaller) - len(larger)) + larger

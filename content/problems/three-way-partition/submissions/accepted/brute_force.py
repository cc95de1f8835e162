class Solution:
    def partition(self, nums: list[int], pivot: int) -> None:
        smaller = [num for num in nums if num < pivot]
        equal = [num for num in nums if num == pivot]
        larger = [num for num in nums if num > pivot]
        nums[:] = smaller + equal + larger

class Solution:
    def remove_element(self, nums: list[int], val: int) -> int:
        for i in reversed(range(len(nums))):
            if nums[i] == val:
                del nums[i]  # shifts the rest to the left
        return len(nums)

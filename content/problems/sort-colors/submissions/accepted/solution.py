class Solution:
    def sort_colors(self, nums: list[int]) -> None:
        low = 0  # everything before this index is 0
        next_ = 0  # everything from low up to this index is 1
        high = len(nums)  # everything from this index on is 2
        while next_ < high:
            if nums[next_] == 0:
                nums[low], nums[next_] = nums[next_], nums[low]
                low += 1
                next_ += 1
            elif nums[next_] == 2:
                high -= 1  # don't advance: the new value is unchecked
                nums[next_], nums[high] = nums[high], nums[next_]
            else:
                next_ += 1

# Wrong: stops while one value is still unchecked.
class Solution:
    def sort_colors(self, nums: list[int]) -> None:
        low, next_, last = 0, 0, len(nums) - 1
        while next_ < last:
            if nums[next_] == 0:
                nums[low], nums[next_] = nums[next_], nums[low]
                low += 1
                next_ += 1
            elif nums[next_] == 2:
                nums[next_], nums[last] = nums[last], nums[next_]
                last -= 1
            else:
                next_ += 1

# Wrong: finds at most one quadruplet for each choice of the first two values.
from itertools import combinations


class Solution:
    def four_sum(self, nums: list[int], target: int) -> list[list[int]]:
        nums.sort()
        found = set()
        for a, b in combinations(range(len(nums)), 2):
            left, right = b + 1, len(nums) - 1
            while left < right:
                total = nums[a] + nums[b] + nums[left] + nums[right]
                if total < target:
                    left += 1
                elif total > target:
                    right -= 1
                else:
                    found.add((nums[a], nums[b], nums[left], nums[right]))
                    break
        return [list(values) for values in found]

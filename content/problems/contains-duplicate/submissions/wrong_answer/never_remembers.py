# Wrong: never recognizes a number that it has seen before.
class Solution:
    def contains_duplicate(self, nums: list[int]) -> bool:
        seen: set[int] = set()
        for num in nums:
            if num in seen:
                return True
        return False

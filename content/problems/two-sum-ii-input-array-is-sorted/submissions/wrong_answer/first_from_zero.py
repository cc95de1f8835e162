# Wrong: counts the first position from 0 instead of 1.
class Solution:
    def two_sum(self, numbers: list[int], target: int) -> list[int]:
        left, right = 0, len(numbers) - 1
        while left < right:
            total = numbers[left] + numbers[right]
            if total == target:
                return [left, right + 1]
            if total < target:
                left += 1
            else:
                right -= 1
        return []

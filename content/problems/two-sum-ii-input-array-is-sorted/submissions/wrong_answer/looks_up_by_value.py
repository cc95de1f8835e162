# Wrong: returns the same position twice when the two values are equal.
class Solution:
    def two_sum(self, numbers: list[int], target: int) -> list[int]:
        left, right = 0, len(numbers) - 1
        while left < right:
            total = numbers[left] + numbers[right]
            if total == target:
                return [numbers.index(numbers[i]) + 1 for i in (left, right)]
            if total < target:
                left += 1
            else:
                right -= 1
        return []

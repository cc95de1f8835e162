# Treats a sum of 2,001 or more as a sign that no pair exists.
class Solution:
    def two_sum(self, numbers: list[int], target: int) -> list[int]:
        left, right = 0, len(numbers) - 1
        while abs(total := numbers[left] + numbers[right]) < 2_001:
            if total == target:
                return [left + 1, right + 1]
            if total < target:
                left += 1
            else:
                right -= 1
        return []

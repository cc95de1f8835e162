# Wrong: only tries pairs that include the first wall.
class Solution:
    def max_area(self, height: list[int]) -> int:
        most = 0
        left, right = 0, len(height) - 1
        while left < right:
            area = min(height[left], height[right]) * (right - left)
            most = max(most, area)
            right -= 1
        return most

# Wrong: uses the height of the taller wall instead of the shorter one.
class Solution:
    def max_area(self, height: list[int]) -> int:
        most = 0
        left, right = 0, len(height) - 1
        while left < right:
            area = max(height[left], height[right]) * (right - left)
            most = max(most, area)
            if height[left] < height[right]:
                left += 1
            else:
                right -= 1
        return most

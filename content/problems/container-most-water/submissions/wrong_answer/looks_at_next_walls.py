# Wrong: chooses which pointer to move by the next walls instead of the current ones.
class Solution:
    def max_area(self, height: list[int]) -> int:
        most = 0
        left, right = 0, len(height) - 1
        while left < right:
            area = min(height[left], height[right]) * (right - left)
            most = max(most, area)
            if height[left + 1] > height[right - 1]:
                left += 1
            else:
                right -= 1
        return most

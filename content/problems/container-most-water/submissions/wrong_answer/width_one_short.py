# Wrong: subtracts 1 from the distance between the walls.
class Solution:
    def max_area(self, height: list[int]) -> int:
        most = 0
        left, right = 0, len(height) - 1
        while left < right:
            area = min(height[left], height[right]) * (right - left - 1)
            most = max(most, area)
            if height[left] < height[right]:
                left += 1
            else:
                right -= 1
        return most

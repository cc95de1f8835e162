class Solution:
    def max_area(self, height: list[int]) -> int:
        most = 0
        for right in range(len(height)):
            for left in range(right):
                lower = min(height[left], height[right])
                most = max(most, lower * (right - left))
        return most

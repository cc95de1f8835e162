class Solution:
    def trap(self, height: list[int]) -> int:
        water = 0
        for i, column in enumerate(height):
            left = max(height[: i + 1])
            right = max(height[i:])
            water += min(left, right) - column
        return water

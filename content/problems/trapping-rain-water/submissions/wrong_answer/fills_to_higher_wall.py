# Wrong: fills each column to the higher of its two walls instead of the lower.
class Solution:
    def trap(self, height: list[int]) -> int:
        left, right = [0] * len(height), [0] * len(height)
        for i in range(1, len(height)):
            left[i] = max(left[i - 1], height[i - 1])
        for i in reversed(range(len(height) - 1)):
            right[i] = max(right[i + 1], height[i + 1])
        water = 0
        for i, ground in enumerate(height):
            level = max(left[i], right[i])
            water += max(0, level - ground)
        return water

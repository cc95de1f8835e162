# Wrong: only looks at a column's two neighbors, although higher ground may be farther away.
class Solution:
    def trap(self, heights: list[int]) -> int:
        water = 0
        for left, height, right in zip(heights, heights[1:], heights[2:]):
            water += max(0, min(left, right) - height)
        return water

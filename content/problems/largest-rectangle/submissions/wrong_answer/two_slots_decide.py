# Wrong: takes a rectangle's height from its two end bars, ignoring shorter bars in between.
class Solution:
    def largest_rectangle_area(self, heights: list[int]) -> int:
        largest = 0
        first, last = 0, len(heights) - 1
        while first <= last:
            largest = max(largest, min(heights[first], heights[last]) * (last - first + 1))
            if heights[first] < heights[last]:
                first += 1
            else:
                last -= 1
        return largest

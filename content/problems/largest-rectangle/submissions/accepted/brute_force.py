class Solution:
    def largest_rectangle_area(self, heights: list[int]) -> int:
        largest = 0
        for first in range(len(heights)):
            lowest = heights[first]
            for last in range(first, len(heights)):
                lowest = min(lowest, heights[last])
                largest = max(largest, lowest * (last - first + 1))
        return largest

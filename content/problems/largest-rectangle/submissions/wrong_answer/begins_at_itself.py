# Wrong: only extends each bar's rectangle to the right, never to the left.
class Solution:
    def largest_rectangle_area(self, heights: list[int]) -> int:
        largest = 0
        open_slots: list[int] = []
        for slot, cores in enumerate([*heights, 0]):
            while open_slots and heights[open_slots[-1]] >= cores:
                lowest = open_slots.pop()
                largest = max(largest, heights[lowest] * (slot - lowest))
            open_slots.append(slot)
        return largest

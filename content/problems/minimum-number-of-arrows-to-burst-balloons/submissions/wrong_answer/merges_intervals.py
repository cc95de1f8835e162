# Wrong: uses one arrow for a chain of overlapping balloons, although they may not all share a
# point.
class Solution:
    def find_min_arrow_shots(self, points: list[list[int]]) -> int:
        arrows, last = 0, float("-inf")
        for start, end in sorted(points):
            if start > last:
                arrows += 1
            last = max(last, end)
        return arrows

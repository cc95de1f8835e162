# Too slow: looks through all intervals that are left for each combined interval: n² steps.
def overlaps(window: list[int], start: int, end: int) -> bool:
    return max(window[0], start) <= min(window[1], end)


class Solution:
    def merge(self, intervals: list[list[int]]) -> list[list[int]]:
        merged = []
        left = intervals
        while left:
            start, end = left[0]
            count = -1
            while count != len(left):
                count = len(left)
                apart = [window for window in left if not overlaps(window, start, end)]
                joined = [window for window in left if overlaps(window, start, end)]
                start = min([start] + [window[0] for window in joined])
                end = max([end] + [window[1] for window in joined])
                left = apart
            merged.append([start, end])
        return sorted(merged)

# Wrong: always puts the merged interval last instead of in sorted position.
class Solution:
    def insert(self, intervals: list[list[int]], new_interval: list[int]) -> list[list[int]]:
        start, end = new_interval
        merged = []
        for window in intervals:
            if window[1] < start or window[0] > end:
                merged.append(window)
            else:
                start = min(start, window[0])
                end = max(end, window[1])
        return merged + [[start, end]]

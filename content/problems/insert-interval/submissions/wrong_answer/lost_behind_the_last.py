# Wrong: drops the new or merged interval when it belongs at the end of the list.
class Solution:
    def insert(self, intervals: list[list[int]], new_interval: list[int]) -> list[list[int]]:
        start, end = new_interval
        merged = []
        placed = False
        for window in intervals:
            if window[1] < start:
                merged.append(window)
            elif window[0] > end:
                if not placed:
                    merged.append([start, end])
                    placed = True
                merged.append(window)
            else:
                start = min(start, window[0])
                end = max(end, window[1])
        return merged

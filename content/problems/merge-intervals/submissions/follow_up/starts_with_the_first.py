# Starts with the first window without checking that there is one.
class Solution:
    def merge_intervals(self, windows: list[list[int]]) -> list[list[int]]:
        windows.sort()
        merged = [windows[0]]
        for start, end in windows:
            if start > merged[-1][1]:
                merged.append([start, end])
            merged[-1][1] = max(merged[-1][1], end)
        return merged

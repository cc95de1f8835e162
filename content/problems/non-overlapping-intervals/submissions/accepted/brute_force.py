class Solution:
    def erase_overlap_intervals(self, intervals: list[list[int]]) -> int:
        def fewest_removed(i: int, kept: list[list[int]]) -> int:
            if i == len(intervals):
                return 0
            start, end = intervals[i]
            fewest = 1 + fewest_removed(i + 1, kept)
            if all(other[1] <= start or end <= other[0] for other in kept):
                fewest = min(fewest, fewest_removed(i + 1, kept + [intervals[i]]))
            return fewest

        return fewest_removed(0, [])

# Wrong: reports an extra `[0, 0]` when an interval starts at 0.
class Solution:
    def interval_intersection(self, first, second):
        shared, reach = [], 0
        for start, end in sorted(first + second):
            if start <= reach:
                shared.append([start, min(end, reach)])
            reach = max(reach, end)
        return shared

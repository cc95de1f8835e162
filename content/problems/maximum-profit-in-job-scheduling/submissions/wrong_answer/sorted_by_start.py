# Wrong: sorts the jobs by start time, but searches their end times as if those were sorted.
from bisect import bisect_right


class Solution:
    def job_scheduling(self, start_time: list[int], end_time: list[int], profit: list[int]) -> int:
        times, best = [0], [0]
        for start, end, pay in sorted(zip(start_time, end_time, profit)):
            before = bisect_right(times, start) - 1
            best.append(max(best[-1], best[before] + pay))
            times.append(end)
        return best[-1]

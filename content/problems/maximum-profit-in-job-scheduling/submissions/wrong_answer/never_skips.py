# Wrong: always precedes a job with the latest one that ends in time, even if skipping that one pays
# more.
from bisect import bisect_right


class Solution:
    def job_scheduling(self, start_time: list[int], end_time: list[int], profit: list[int]) -> int:
        times, best = [0], [0]
        for end, start, pay in sorted(zip(end_time, start_time, profit)):
            before = bisect_right(times, start) - 1
            best.append(best[before] + pay)
            times.append(end)
        return max(best)

# Wrong: greedily takes the highest-paying jobs first.
class Solution:
    def job_scheduling(self, start_time: list[int], end_time: list[int], profit: list[int]) -> int:
        taken, total = [], 0
        for pay, start, end in sorted(zip(profit, start_time, end_time), reverse=True):
            if all(end <= other_start or other_end <= start for other_start, other_end in taken):
                taken.append((start, end))
                total += pay
        return total

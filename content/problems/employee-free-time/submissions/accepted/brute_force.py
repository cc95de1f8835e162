from itertools import pairwise


class Solution:
    def employee_free_time(self, schedule: list[list[Interval]]) -> list[Interval]:
        """Checks each stretch between two consecutive times against all shifts."""
        shifts = [shift for employee in schedule for shift in employee]
        times = sorted({time for shift in shifts for time in (shift.start, shift.end)})
        return [
            Interval(start, end)
            for start, end in pairwise(times)
            if not any(shift.start <= start < shift.end for shift in shifts)
        ]

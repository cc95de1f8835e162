# Wrong: assumes the swipes are in chronological order.
from collections import defaultdict


class Solution:
    def alert_names(self, key_name: list[str], key_time: list[str]) -> list[str]:
        swipes = defaultdict(list)
        for name, clock in zip(key_name, key_time):
            swipes[name].append(int(clock[:2]) * 60 + int(clock[3:]))
        alerted = []
        for name in swipes:
            times = swipes[name]
            if any(third - first <= 60 for first, third in zip(times, times[2:])):
                alerted.append(name)
        return sorted(alerted)

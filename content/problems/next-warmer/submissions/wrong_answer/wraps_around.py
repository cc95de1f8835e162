# Wrong: wraps around from the last day to the first.
class Solution:
    def daily_temperatures(self, temperatures: list[int]) -> list[int]:
        n = len(temperatures)
        waits = [0] * n
        waiting: list[int] = []
        for minute in range(2 * n):
            while waiting and temperatures[waiting[-1]] < temperatures[minute % n]:
                colder = waiting.pop()
                waits[colder] = minute - colder
            if minute < n:
                waiting.append(minute)
        return waits

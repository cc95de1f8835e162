# Wrong: returns the index of the warmer day instead of the number of days until then.
class Solution:
    def daily_temperatures(self, temperatures: list[int]) -> list[int]:
        waits = [0] * len(temperatures)
        waiting: list[int] = []
        for minute, reading in enumerate(temperatures):
            while waiting and temperatures[waiting[-1]] < reading:
                waits[waiting.pop()] = minute
            waiting.append(minute)
        return waits

# Wrong: stores each wait at the warmer day instead of the day that was waiting.
class Solution:
    def daily_temperatures(self, temperatures: list[int]) -> list[int]:
        waits = [0] * len(temperatures)
        waiting: list[int] = []
        for day, temperature in enumerate(temperatures):
            while waiting and temperatures[waiting[-1]] < temperature:
                colder = waiting.pop()
                waits[day] = day - colder
            waiting.append(day)
        return waits

# Wrong: finds the last warmer day instead of the first.
class Solution:
    def daily_temperatures(self, temperatures: list[int]) -> list[int]:
        waits = [0] * len(temperatures)
        for day, temperature in enumerate(temperatures):
            for later in range(day + 1, len(temperatures)):
                if temperatures[later] > temperature:
                    waits[day] = later - day
        return waits

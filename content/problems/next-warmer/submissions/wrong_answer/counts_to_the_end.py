# Wrong: returns the number of remaining days instead of 0 when no warmer day follows.
class Solution:
    def daily_temperatures(self, temperatures: list[int]) -> list[int]:
        waits = [0] * len(temperatures)
        for day, temperature in enumerate(temperatures):
            for later in range(day + 1, len(temperatures)):
                waits[day] += 1
                if temperatures[later] > temperature:
                    break
        return waits

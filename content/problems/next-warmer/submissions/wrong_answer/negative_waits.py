# Wrong: subtracts the days in the wrong order, so the waits are negative.
class Solution:
    def daily_temperatures(self, temperatures: list[int]) -> list[int]:
        waits = [0] * len(temperatures)
        waiting: list[int] = []
        for day, temperature in enumerate(temperatures):
            while waiting and temperatures[waiting[-1]] < temperature:
                colder = waiting.pop()
                waits[colder] = colder - day
            waiting.append(day)
        return waits

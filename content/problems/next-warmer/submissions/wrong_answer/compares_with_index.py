# Wrong: compares a temperature with an index instead of the temperature at that index.
class Solution:
    def daily_temperatures(self, temperatures: list[int]) -> list[int]:
        waits = [0] * len(temperatures)
        waiting: list[int] = []
        for day, temperature in enumerate(temperatures):
            while waiting and waiting[-1] < temperature:
                colder = waiting.pop()
                waits[colder] = day - colder
            waiting.append(day)
        return waits

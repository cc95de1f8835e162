# Wrong: returns the difference in temperature instead of the number of days.
class Solution:
    def daily_temperatures(self, temperatures: list[int]) -> list[int]:
        waits = [0] * len(temperatures)
        waiting: list[int] = []
        for day, temperature in enumerate(temperatures):
            while waiting and temperatures[waiting[-1]] < temperature:
                colder = waiting.pop()
                waits[colder] = temperature - temperatures[colder]
            waiting.append(day)
        return waits

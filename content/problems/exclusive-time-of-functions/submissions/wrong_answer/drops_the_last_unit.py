# Wrong: ends each call at the beginning of its last time unit instead of the end.
class Solution:
    def exclusive_time(self, n: int, logs: list[str]) -> list[int]:
        totals = [0] * n
        stack = []
        previous = 0
        for log in logs:
            function, event, time = log.split(":")
            now = int(time)
            if stack:
                totals[stack[-1]] += now - previous
            previous = now
            if event == "start":
                stack.append(int(function))
            else:
                stack.pop()
        return totals

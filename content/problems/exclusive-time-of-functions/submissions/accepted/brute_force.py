class Solution:
    def exclusive_time(self, n: int, logs: list[str]) -> list[int]:
        """Scans forward from each start to its end, and subtracts the calls directly inside it."""
        entries = [log.split(":") for log in logs]
        totals = [0] * n
        for i, (function, kind, start) in enumerate(entries):
            if kind == "end":
                continue
            own = -int(start)
            depth = 1
            for _, event, time in entries[i + 1 :]:
                depth += 1 if event == "start" else -1
                if event == "start" and depth == 2:
                    own += int(time)
                elif depth == 1:
                    own -= int(time) + 1
                elif depth == 0:
                    own += int(time) + 1
                    break
            totals[int(function)] += own
        return totals

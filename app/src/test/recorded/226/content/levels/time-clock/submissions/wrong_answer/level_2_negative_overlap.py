# A shift outside the period takes hours away.
from collections import defaultdict

STARTING_RATE = 10
WEEK = 168


def overlap(shift: tuple[int, int], start: int, end: int) -> int:
    return min(shift[1], end) - max(shift[0], start)


class TimeClock:
    def __init__(self) -> None:
        self.clocked_in: dict[str, int] = {}
        self.shifts: dict[str, list[tuple[int, int]]] = defaultdict(list)
        self.rates: dict[str, dict[int, int]] = defaultdict(lambda: {0: STARTING_RATE})
        self.weekly: dict[str, int] = {}

    def clock_in(self, time: int, worker: str) -> bool:
        if worker in self.clocked_in:
            return False
        self.clocked_in[worker] = time
        return True

    def clock_out(self, time: int, worker: str) -> int:
        if worker not in self.clocked_in:
            return -1
        start = self.clocked_in.pop(worker)
        self.shifts[worker].append((start, time))
        return time - start

    def hours_worked(self, time: int, worker: str) -> int:
        return sum(end - start for start, end in self.shifts[worker])

    def longest_hours(self, time: int, start: int, end: int, limit: int) -> list[str]:
        rows = []
        for worker, shifts in self.shifts.items():
            hours = sum(overlap(shift, start, end) for shift in shifts)
            if hours > 0:
                rows.append((worker, hours))
        rows.sort(key=lambda row: (-row[1], row[0]))
        return [f"{worker}:{hours}" for worker, hours in rows[:limit]]

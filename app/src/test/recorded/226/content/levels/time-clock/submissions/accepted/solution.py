from collections import Counter, defaultdict

STARTING_RATE = 10
WEEK = 168


def overlap(shift: tuple[int, int], start: int, end: int) -> int:
    return max(0, min(shift[1], end) - max(shift[0], start))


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

    def set_rate(self, time: int, worker: str, rate: int, start: int) -> None:
        self.rates[worker][start] = rate

    def pay_for(self, time: int, worker: str, start: int, end: int) -> int:
        rates = self.rates[worker]
        regular = self.weekly.get(worker, WEEK)
        cuts = {start, end, *rates, *range(0, time, WEEK)}
        by_week: Counter[int] = Counter()
        pay = 0
        for first, last in self._pieces(worker, cuts):
            hours = last - first
            week = first // WEEK
            by_week[week] += hours
            overtime = min(hours, max(0, by_week[week] - regular))
            if start <= first < end:
                pay += (hours + overtime) * rates[max(at for at in rates if at <= first)]
        return pay

    def set_weekly_hours(self, time: int, worker: str, hours: int) -> None:
        self.weekly[worker] = hours

    def correct_shift(self, time: int, worker: str, old_start: int, start: int, end: int) -> bool:
        others = [shift for shift in self.shifts[worker] if shift[0] != old_start]
        if len(others) == len(self.shifts[worker]):
            return False
        unfinished = (self.clocked_in.get(worker, time), time)
        if any(overlap(shift, start, end) for shift in [*others, unfinished]):
            return False
        self.shifts[worker] = sorted([*others, (start, end)])
        return True

    def _pieces(self, worker: str, cuts: set[int]) -> list[tuple[int, int]]:
        """The worker's shifts in order, split at every cut."""
        pieces: list[tuple[int, int]] = []
        for start, end in self.shifts[worker]:
            points = [start, *sorted(cut for cut in cuts if start < cut < end), end]
            pieces += zip(points, points[1:])
        return pieces

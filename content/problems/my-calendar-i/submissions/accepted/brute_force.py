class MyCalendar:
    def __init__(self):
        self._events: list[tuple[int, int]] = []

    def book(self, start_time: int, end_time: int) -> bool:
        if any(start < end_time and start_time < end for start, end in self._events):
            return False
        self._events.append((start_time, end_time))
        return True

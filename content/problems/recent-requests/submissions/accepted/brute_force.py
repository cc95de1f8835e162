class RecentRequests:
    def __init__(self, window: int):
        self._window = window
        self._times: list[int] = []

    def ping(self, time: int) -> int:
        self._times.append(time)
        return sum(time - earlier < self._window for earlier in self._times)

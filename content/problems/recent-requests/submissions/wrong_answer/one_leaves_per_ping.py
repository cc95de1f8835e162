from collections import deque


# Wrong: removes at most one expired request per call.
class RecentRequests:
    def __init__(self, window: int) -> None:
        self.window = window
        self.times: deque[int] = deque()

    def ping(self, time: int) -> int:
        self.times.append(time)
        if time - self.times[0] >= self.window:
            self.times.popleft()
        return len(self.times)

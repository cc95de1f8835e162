from threading import Lock


class Average:
    def __init__(self):
        self.lock = Lock()
        self.sum = 0
        self.count = 0

    def add(self, millis: int) -> None:
        with self.lock:
            self.sum += millis
            self.count += 1

    def get(self) -> float:
        with self.lock:
            return self.sum / self.count if self.count else 0

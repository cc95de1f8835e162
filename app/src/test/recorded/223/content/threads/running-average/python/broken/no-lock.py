# Has no lock: two threads can add at the same time, and one response time gets lost.
class Average:
    def __init__(self):
        self.sum = 0
        self.count = 0

    def add(self, millis: int) -> None:
        self.sum += millis
        self.count += 1

    def get(self) -> float:
        return self.sum / self.count if self.count else 0

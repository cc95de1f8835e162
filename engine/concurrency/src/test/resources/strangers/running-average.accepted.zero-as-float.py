import threading
class Average:
    def __init__(self):
        self.lock = threading.Lock()
        self.state = (0, 0)
    def add(self, millis):
        with self.lock:
            total, count = self.state
            self.state = (total + millis, count + 1)
    def get(self):
        total, count = self.state
        return total / count if count else 0.0

# get checks for a miss without the lock, while another thread has taken the key out to move it.
from threading import Lock


class LruCache:
    def __init__(self, capacity: int):
        self.capacity = capacity
        self.entries = {}
        self.lock = Lock()

    def get(self, key):
        if key not in self.entries:
            return None
        with self.lock:
            if key not in self.entries:
                return None
            value = self.entries.pop(key)
            self.entries[key] = value
            return value

    def put(self, key, value) -> None:
        with self.lock:
            self.entries.pop(key, None)
            if len(self.entries) == self.capacity:
                del self.entries[next(iter(self.entries))]
            self.entries[key] = value

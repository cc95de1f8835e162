# The first thread loads, and sets an event for the others.
from threading import Event, Lock


class Load:
    def __init__(self):
        self.over = Event()
        self.value = None
        self.error = None


class SingleFlight:
    def __init__(self):
        self.lock = Lock()
        self.loads = {}

    def get(self, key, load):
        with self.lock:
            current = self.loads.get(key)
            is_first = current is None
            if is_first:
                current = self.loads[key] = Load()
        if is_first:
            try:
                current.value = load()
            except BaseException as error:
                current.error = error
            with self.lock:
                del self.loads[key]
            current.over.set()
        current.over.wait()
        if current.error is not None:
            raise current.error
        return current.value

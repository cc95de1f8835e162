# Holds the lock while it waits for another thread's load, so other keys wait, too.
from concurrent.futures import Future
from threading import Lock


class SingleFlight:
    def __init__(self):
        self.lock, self.flights = Lock(), {}

    def get(self, key, load):
        with self.lock:
            future = self.flights.get(key)
            if future is not None:
                return future.result()
            future = self.flights[key] = Future()
        try:
            value = load()
        except BaseException as e:
            del self.flights[key]
            future.set_exception(e)
            raise
        del self.flights[key]
        future.set_result(value)
        return value

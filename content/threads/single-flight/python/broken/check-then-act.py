# Looks for a load and adds its own in two steps, so two threads may load.
from concurrent.futures import Future


class SingleFlight:
    def __init__(self):
        self.loads = {}

    def get(self, key, load):
        future = self.loads.get(key)
        if future is None:
            future = mine = self.loads[key] = Future()
            try:
                mine.set_result(load())
            except BaseException as error:
                mine.set_exception(error)
            self.loads.pop(key, None)
        return future.result()

# Wakes the others before it forgets the key, so their next call can get the old value.
from concurrent.futures import Future


class SingleFlight:
    def __init__(self):
        self.loads = {}

    def get(self, key, load):
        mine = Future()
        future = self.loads.setdefault(key, mine)
        if future is mine:
            try:
                mine.set_result(load())
            except BaseException as error:
                mine.set_exception(error)
            del self.loads[key]
        return future.result()

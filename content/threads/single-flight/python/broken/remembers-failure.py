# Forgets a load only if it worked, so a failure stays forever.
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
                del self.loads[key]
            except BaseException as error:
                mine.set_exception(error)
        return future.result()

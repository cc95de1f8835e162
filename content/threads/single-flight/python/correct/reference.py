from concurrent.futures import Future


class SingleFlight:
    def __init__(self):
        self.loads = {}

    def get(self, key, load):
        mine = Future()
        future = self.loads.setdefault(key, mine)
        if future is mine:
            try:
                value = load()
            except BaseException as error:
                del self.loads[key]
                mine.set_exception(error)
            else:
                del self.loads[key]  # before anybody can ask again
                mine.set_result(value)
        return future.result()

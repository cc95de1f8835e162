# The turnstile is an ordinary lock, so a later car can get it before one that already waits.
from threading import Condition, Lock


class Bridge:
    def __init__(self):
        self.turnstile = Lock()
        self.changed = Condition()
        self.cars = 0
        self.east = False

    def eastbound(self, drive) -> None:
        self._cross(True, drive)

    def westbound(self, drive) -> None:
        self._cross(False, drive)

    def _cross(self, to_east, drive):
        with self.turnstile, self.changed:
            self.changed.wait_for(lambda: self.cars == 0 or self.east == to_east)
            self.east = to_east
            self.cars += 1
        drive()
        with self.changed:
            self.cars -= 1
            self.changed.notify_all()

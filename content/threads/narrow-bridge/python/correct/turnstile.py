# Each car waits until the car ahead has passed the turnstile, so nobody overtakes.
from threading import Condition, Event


class Bridge:
    def __init__(self):
        self.last_passed = Event()
        self.last_passed.set()
        self.changed = Condition()
        self.cars = 0
        self.east = False

    def eastbound(self, drive) -> None:
        self._cross(True, drive)

    def westbound(self, drive) -> None:
        self._cross(False, drive)

    def _cross(self, to_east, drive):
        passed = Event()
        with self.changed:
            car_ahead, self.last_passed = self.last_passed, passed
        car_ahead.wait()
        with self.changed:
            self.changed.wait_for(lambda: self.cars == 0 or self.east == to_east)
            self.east = to_east
            self.cars += 1
        passed.set()
        drive()
        with self.changed:
            self.cars -= 1
            self.changed.notify_all()

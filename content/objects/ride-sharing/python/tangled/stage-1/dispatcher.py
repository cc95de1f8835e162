import math

from ride import Ride
from ride_app import RideApp


class Dispatcher(RideApp):
    def __init__(self) -> None:
        self.names: list[str] = []
        self.blocks: list[int] = []
        self.busy: list[bool] = []
        self.trips: dict[Ride, int] = {}

    def report(self, driver: str, block: int) -> None:
        if driver in self.names:
            self.blocks[self.names.index(driver)] = block
        else:
            self.names.append(driver)
            self.blocks.append(block)
            self.busy.append(False)

    def request(self, ride: Ride) -> str | None:
        closest, best = -1, math.inf
        for i, block in enumerate(self.blocks):
            if not self.busy[i] and abs(block - ride.start) < best:
                closest, best = i, abs(block - ride.start)
        if closest < 0:
            return None
        self.busy[closest] = True
        self.trips[ride] = closest
        return self.names[closest]

    def finish(self, ride: Ride) -> None:
        self.busy[self.trips.pop(ride)] = False

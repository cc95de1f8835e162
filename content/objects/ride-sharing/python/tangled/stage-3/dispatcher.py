import math

from ride import Ride
from ride_app import RideApp


class Dispatcher(RideApp):
    def __init__(self) -> None:
        self.names: list[str] = []
        self.blocks: list[int] = []
        self.busy: list[bool] = []
        self.sharing: list[int] = []
        self.trips: dict[Ride, int] = {}
        self.prices: dict[Ride, int] = {}

    def report(self, driver: str, block: int) -> None:
        if driver in self.names:
            self.blocks[self.names.index(driver)] = block
        else:
            self.names.append(driver)
            self.blocks.append(block)
            self.busy.append(False)
            self.sharing.append(0)

    def request(self, ride: Ride) -> str | None:
        closest, best = -1, math.inf
        for i, block in enumerate(self.blocks):
            if ride.shared:
                if not self.busy[i] and self.sharing[i] < 2 and abs(block - ride.start) < best:
                    closest, best = i, abs(block - ride.start)
            elif not self.busy[i] and self.sharing[i] == 0 and abs(block - ride.start) < best:
                closest, best = i, abs(block - ride.start)
        if closest < 0:
            return None
        free = 0
        for i in range(len(self.names)):
            if not self.busy[i] and self.sharing[i] == 0:
                free += 1
        if free < 2:
            self.prices[ride] = abs(ride.start - ride.end) * 4
        else:
            self.prices[ride] = abs(ride.start - ride.end) * 2
        if ride.shared:
            self.prices[ride] //= 2
            self.sharing[closest] += 1
        else:
            self.busy[closest] = True
        self.trips[ride] = closest
        return self.names[closest]

    def finish(self, ride: Ride) -> int:
        if ride.shared:
            self.sharing[self.trips.pop(ride)] -= 1
        else:
            self.busy[self.trips.pop(ride)] = False
        return self.prices.pop(ride)

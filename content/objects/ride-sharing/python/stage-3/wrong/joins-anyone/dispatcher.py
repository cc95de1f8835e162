from prices import fare
from ride import Ride
from ride_app import RideApp
from trip import Trip


class Dispatcher(RideApp):
    def __init__(self) -> None:
        # Where each driver is, in the order in which they started working.
        self._blocks: dict[str, int] = {}
        self._trips: dict[Ride, Trip] = {}

    def report(self, driver: str, block: int) -> None:
        self._blocks[driver] = block

    def request(self, ride: Ride) -> str | None:
        price = fare(ride, free_drivers=sum(map(self._is_free, self._blocks)))
        drivers = [driver for driver in self._blocks if self._has_room(driver, ride)]
        if not drivers:
            return None
        closest = min(drivers, key=lambda driver: abs(self._blocks[driver] - ride.start))
        self._trips[ride] = Trip(closest, price)
        return closest

    def finish(self, ride: Ride) -> int:
        return self._trips.pop(ride).price

    def _is_free(self, driver: str) -> bool:
        return all(trip.driver != driver for trip in self._trips.values())

    def _has_room(self, driver: str, ride: Ride) -> bool:
        """Two riders can be in the same car if both want to share."""
        aboard = [other for other, trip in self._trips.items() if trip.driver == driver]
        return not aboard or (len(aboard) == 1 and ride.shared)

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
        drivers = [driver for driver in self._blocks if self._is_free(driver)]
        if not drivers:
            return None
        closest = min(drivers, key=lambda driver: abs(self._blocks[driver] - ride.start))
        self._trips[ride] = Trip(closest)
        return closest

    def finish(self, ride: Ride) -> None:
        del self._trips[ride]

    def _is_free(self, driver: str) -> bool:
        return all(trip.driver != driver for trip in self._trips.values())

from abc import ABC, abstractmethod

from ride import Ride


class RideApp(ABC):
    @abstractmethod
    def report(self, driver: str, block: int) -> None:
        """Record where a driver is now. Drivers start working with their first report."""

    @abstractmethod
    def request(self, ride: Ride) -> str | None:
        """Send the closest driver with room. Return the name, or None if nobody has room."""

    @abstractmethod
    def finish(self, ride: Ride) -> int:
        """The rider has arrived, and leaves the car. Return the price in dollars."""

    @abstractmethod
    def decline(self, ride: Ride) -> str | None:
        """Send another driver instead. Return the name, or None if nobody is left."""

from abc import ABC, abstractmethod

from ride import Ride


class RideApp(ABC):
    @abstractmethod
    def report(self, driver: str, block: int) -> None:
        """Record where a driver is now. Drivers start working with their first report."""

    @abstractmethod
    def request(self, ride: Ride) -> str | None:
        """Send the closest free driver. Return the name, or None if nobody is free."""

    @abstractmethod
    def finish(self, ride: Ride) -> int:
        """The rider has arrived, and the driver is free again. Return the price in dollars."""

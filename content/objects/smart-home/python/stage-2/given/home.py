from abc import ABC, abstractmethod

from kind import Kind


class Home(ABC):
    """At the start, somebody's home, and the sun is up."""

    @abstractmethod
    def add(self, name: str, kind: Kind) -> None:
        """Add a device with a unique name. Nobody adds a device after the first event.

        At first, lamps are off, heaters are at 21 degrees, and locks are open.
        """

    @abstractmethod
    def everyone_leaves(self) -> None: ...
    @abstractmethod
    def somebody_comes_home(self) -> None: ...
    @abstractmethod
    def sun_sets(self) -> None: ...
    @abstractmethod
    def sun_rises(self) -> None: ...
    @abstractmethod
    def state(self, name: str) -> str:
        """Return "on" or "off", "at 21 degrees", "open" or "closed", "up" or "down"."""

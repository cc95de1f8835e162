from abc import ABC, abstractmethod

from kind import Kind


class Rental(ABC):
    """Customers have one vehicle at a time. All prices are whole dollars."""

    @abstractmethod
    def rent(self, customer: str, kind: Kind) -> list[str]:
        """Return the vehicle with its number, such as "bike 1", and what comes with it."""

    @abstractmethod
    def swap(self, customer: str, kind: Kind) -> list[str]:
        """Take everything back, and return what the customer gets instead."""

    @abstractmethod
    def give_back(self, customer: str, hours: int) -> int:
        """Take everything back, and return the price."""

    @abstractmethod
    def quote(self, kind: Kind, hours: int) -> int:
        """Return what it would cost to rent a vehicle."""

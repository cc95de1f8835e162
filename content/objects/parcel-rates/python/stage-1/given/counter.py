from abc import ABC, abstractmethod

from service import Service


class Counter(ABC):
    @abstractmethod
    def accepts(self, service: Service, grams: int) -> bool:
        """Return whether this service takes a parcel of this weight."""

    @abstractmethod
    def price(self, service: Service, grams: int) -> int:
        """Return the price in cents of a parcel that the service accepts."""

    @abstractmethod
    def days(self, service: Service, grams: int) -> int:
        """Return the delivery time of a parcel that the service accepts."""

    @abstractmethod
    def cheapest(self, grams: int) -> Service | None:
        """Return the cheapest service that accepts this weight, or None if none does."""

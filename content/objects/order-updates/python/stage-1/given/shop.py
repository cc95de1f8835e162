from abc import ABC, abstractmethod

from customer import Customer


class Shop(ABC):
    @abstractmethod
    def place(self, order: int, customer: Customer) -> None:
        """Place an order. No other order has its number."""

    @abstractmethod
    def ship(self, order: int) -> None:
        """Ship an order that was neither shipped nor canceled."""

    @abstractmethod
    def cancel(self, order: int) -> bool:
        """Return whether the order could be canceled."""

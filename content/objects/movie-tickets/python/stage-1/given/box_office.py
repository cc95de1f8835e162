from abc import ABC, abstractmethod

from order import Order


class BoxOffice(ABC):
    @abstractmethod
    def buy(self, people: int) -> Order | None:
        """Sell seats side by side, or return None if no row has enough of them."""

    @abstractmethod
    def refund(self, order: Order) -> None:
        """Put all seats of the order back on sale."""

from abc import ABC, abstractmethod

from order import Order
from party import Party


class BoxOffice(ABC):
    @abstractmethod
    def buy(self, party: Party) -> Order | None:
        """Sell seats side by side, or return None if no row has enough of them."""

    @abstractmethod
    def refund(self, order: Order) -> None:
        """Put all seats of the order back on sale."""

from abc import ABC, abstractmethod

from order import Order
from party import Party
from seat import SeatType


class BoxOffice(ABC):
    @abstractmethod
    def buy(self, party: Party, seat_type: SeatType) -> Order | None:
        """Sell seats of this type side by side, or return None if no row has enough of them."""

    @abstractmethod
    def refund(self, order: Order) -> None:
        """Put all seats of the order back on sale."""

from dataclasses import dataclass

from order import Order
from seat import Seat


@dataclass(eq=False)
class Tickets(Order):
    """Compared by identity: two orders for the same seats are still different orders."""

    seats: list[Seat]
    price: int

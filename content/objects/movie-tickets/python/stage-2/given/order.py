from typing import Protocol

from seat import Seat


class Order(Protocol):
    """What a customer bought."""

    seats: list[Seat]  # from left to right
    price: int  # in dollars

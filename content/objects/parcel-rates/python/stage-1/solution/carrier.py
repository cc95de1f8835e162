from typing import Protocol


class Carrier(Protocol):
    """The rules of one service."""

    max_grams: int

    def price(self, grams: int) -> int: ...
    def days(self, grams: int) -> int: ...

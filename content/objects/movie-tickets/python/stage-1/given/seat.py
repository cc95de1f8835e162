from dataclasses import dataclass


@dataclass(frozen=True)
class Row:
    """The seats of a row have the numbers 1, 2, 3, and so on, from left to right."""

    letter: str
    seats: int


@dataclass(frozen=True)
class Seat:
    """Seat A1 is the leftmost one in row A."""

    row: str
    number: int

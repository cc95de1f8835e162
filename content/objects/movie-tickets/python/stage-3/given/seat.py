from dataclasses import dataclass
from enum import Enum, auto


class SeatType(Enum):
    STANDARD = auto()
    RECLINER = auto()


@dataclass(frozen=True)
class Row:
    """The seats of a row have the numbers 1, 2, 3, and so on, from left to right."""

    letter: str
    seats: int
    seat_type: SeatType


@dataclass(frozen=True)
class Seat:
    """Seat A1 is the leftmost one in row A."""

    row: str
    number: int

from collections.abc import Iterator

from seat import Row, Seat, SeatType


class Seating:
    """The seats of one showing."""

    def __init__(self, rows: list[Row]) -> None:
        self._rows = list(rows)
        self._taken: set[Seat] = set()

    def take(self, people: int, seat_type: SeatType) -> list[Seat] | None:
        """Take the first free seats side by side, row by row and from left to right."""
        for row in self._rows:
            if row.seat_type != seat_type:
                continue
            for seats in _side_by_side(row, people):
                if self._taken.isdisjoint(seats):
                    self._taken.update(seats)
                    return seats
        return None

    def release(self, seats: list[Seat]) -> None:
        self._taken.difference_update(seats)


def _side_by_side(row: Row, people: int) -> Iterator[list[Seat]]:
    """Yield every way to seat the group in this row."""
    for first in range(1, row.seats - people + 2):
        yield [Seat(row.letter, number) for number in range(first, first + people)]

from dataclasses import dataclass

from box_office import BoxOffice
from order import Order
from seat import Row, Seat


@dataclass(eq=False)
class Tickets:
    seats: list[Seat]


class Showing(BoxOffice):
    def __init__(self, rows: list[Row]) -> None:
        self.taken = {row.letter: [False] * row.seats for row in rows}

    def buy(self, people: int) -> Order | None:
        for letter, taken in self.taken.items():
            free = 0
            for j in range(len(taken)):
                free = 0 if taken[j] else free + 1
                if free == people:
                    seats = []
                    for k in range(j - free + 1, j + 1):
                        taken[k] = True
                        seats.append(Seat(letter, k + 1))
                    return Tickets(seats)
        return None

    def refund(self, order: Order) -> None:
        for seat in order.seats:
            self.taken[seat.row][seat.number - 1] = False

from dataclasses import dataclass

from box_office import BoxOffice
from order import Order
from party import Party
from seat import Row, Seat, SeatType


@dataclass(eq=False)
class Tickets:
    seats: list[Seat]
    price: int


class Showing(BoxOffice):
    def __init__(self, rows: list[Row]) -> None:
        self.taken: dict[str, list[bool]] = {}
        self.recliners: dict[str, list[bool]] = {}
        for row in rows:
            if row.seat_type == SeatType.RECLINER:
                self.recliners[row.letter] = [False] * row.seats
            else:
                self.taken[row.letter] = [False] * row.seats

    def buy(self, party: Party, seat_type: SeatType) -> Order | None:
        price = 14 * party.adults + 9 * party.children
        for families in range(1, party.size + 1):
            other = 38 * families
            if party.adults > 2 * families:
                other += 14 * (party.adults - 2 * families)
            if party.children > 3 * families:
                other += 9 * (party.children - 3 * families)
            if other < price:
                price = other
        if seat_type == SeatType.RECLINER:
            for letter, taken in self.recliners.items():
                free = 0
                for j in range(len(taken)):
                    free = 0 if taken[j] else free + 1
                    if free == party.size:
                        seats = []
                        for k in range(j - free + 1, j + 1):
                            taken[k] = True
                            seats.append(Seat(letter, k + 1))
                        return Tickets(seats, price + 6 * party.size)
            return None
        for letter, taken in self.taken.items():
            free = 0
            for j in range(len(taken)):
                free = 0 if taken[j] else free + 1
                if free == party.size:
                    seats = []
                    for k in range(j - free + 1, j + 1):
                        taken[k] = True
                        seats.append(Seat(letter, k + 1))
                    return Tickets(seats, price)
        return None

    def refund(self, order: Order) -> None:
        for seat in order.seats:
            if seat.row in self.recliners:
                self.recliners[seat.row][seat.number - 1] = False
            else:
                self.taken[seat.row][seat.number - 1] = False

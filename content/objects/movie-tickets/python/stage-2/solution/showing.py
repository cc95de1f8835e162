from box_office import BoxOffice
from order import Order
from party import Party
from prices import total_price
from seat import Row
from seating import Seating
from tickets import Tickets


class Showing(BoxOffice):
    def __init__(self, rows: list[Row]) -> None:
        self._seating = Seating(rows)

    def buy(self, party: Party) -> Order | None:
        seats = self._seating.take(party.size)
        return Tickets(seats, total_price(party)) if seats else None

    def refund(self, order: Order) -> None:
        self._seating.release(order.seats)

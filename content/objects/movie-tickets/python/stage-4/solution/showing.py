from collections.abc import Callable
from datetime import datetime

from box_office import BoxOffice
from checkout import Checkout
from order import Order
from party import Party
from prices import total_price
from seat import Row, SeatType
from seating import Seating
from tickets import Tickets


class Showing(BoxOffice):
    def __init__(self, rows: list[Row], clock: Callable[[], datetime]) -> None:
        self._seating = Seating(rows)
        self._checkout = Checkout(self._seating, clock)

    def buy(self, party: Party, seat_type: SeatType) -> Order | None:
        self._checkout.expire()
        seats = self._seating.take(party.size, seat_type)
        return Tickets(seats, total_price(party, seat_type)) if seats else None

    def refund(self, order: Order) -> None:
        self._seating.release(order.seats)

    def reserve(self, party: Party, seat_type: SeatType) -> Order | None:
        order = self.buy(party, seat_type)
        if order is not None:
            self._checkout.add(order)
        return order

    def pay(self, order: Order) -> bool:
        return self._checkout.pay(order)

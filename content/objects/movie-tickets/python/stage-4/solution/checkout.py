from collections.abc import Callable
from datetime import datetime, timedelta

from order import Order
from seating import Seating

TIME_TO_PAY = timedelta(minutes=10)


class Checkout:
    """Orders that customers haven't paid for yet."""

    def __init__(self, seating: Seating, clock: Callable[[], datetime]) -> None:
        self._seating = seating
        self._clock = clock
        self._deadlines: dict[Order, datetime] = {}

    def add(self, order: Order) -> None:
        self._deadlines[order] = self._clock() + TIME_TO_PAY

    def pay(self, order: Order) -> bool:
        self.expire()
        return self._deadlines.pop(order, None) is not None

    def expire(self) -> None:
        """Free the seats of customers who took too long."""
        now = self._clock()
        for order, deadline in list(self._deadlines.items()):
            if now > deadline:
                del self._deadlines[order]
                self._seating.release(order.seats)

from bakery import Bakery
from sign import sign_text
from ticket_counter import TicketCounter


class CornerBakery(Bakery):
    _counter: TicketCounter

    def __init__(self) -> None:
        CornerBakery._counter = TicketCounter()

    def take_number(self) -> int:
        return self._counter.take()

    def call_next(self) -> int | None:
        return self._counter.call()

    def sign(self) -> str:
        return sign_text(self._counter)

    def begin_day(self) -> None:
        CornerBakery._counter = TicketCounter()

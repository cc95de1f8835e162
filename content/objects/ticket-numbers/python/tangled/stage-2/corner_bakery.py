from bakery import Bakery
from sign import Sign
from ticket_counter import TicketCounter
from ticket_machine import TicketMachine


class CornerBakery(Bakery):
    def __init__(self) -> None:
        self._machine = TicketMachine()
        self._sign = Sign()

    def take_number(self) -> int:
        return self._machine.print_ticket(self)

    def call_next(self) -> int | None:
        if TicketCounter.instance(self).called == TicketCounter.instance(self).taken:
            return None
        TicketCounter.instance(self).called += 1
        return TicketCounter.instance(self).called

    def sign(self) -> str:
        return self._sign.text(self)

    def begin_day(self) -> None:
        TicketCounter.instance(self).reset()

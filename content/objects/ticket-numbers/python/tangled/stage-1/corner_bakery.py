from bakery import Bakery
from sign import Sign
from ticket_counter import TicketCounter
from ticket_machine import TicketMachine


class CornerBakery(Bakery):
    def __init__(self) -> None:
        self._machine = TicketMachine()
        self._sign = Sign()
        TicketCounter.instance().reset()

    def take_number(self) -> int:
        return self._machine.print_ticket()

    def call_next(self) -> int | None:
        if TicketCounter.instance().called == TicketCounter.instance().taken:
            return None
        TicketCounter.instance().called += 1
        return TicketCounter.instance().called

    def sign(self) -> str:
        return self._sign.text()

    def begin_day(self) -> None:
        TicketCounter.instance().reset()

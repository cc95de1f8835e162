from ticket_counter import TicketCounter


class Sign:
    def text(self) -> str:
        called = TicketCounter.instance().called
        if called == 0:
            return "Welcome"
        waiting = TicketCounter.instance().taken - called
        return f"Number {called}, {waiting} waiting"

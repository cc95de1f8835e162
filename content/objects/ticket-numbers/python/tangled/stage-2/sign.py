from ticket_counter import TicketCounter


class Sign:
    def text(self, shop: object) -> str:
        called = TicketCounter.instance(shop).called
        if called == 0:
            return "Welcome"
        waiting = TicketCounter.instance(shop).taken - called
        return f"Number {called}, {waiting} waiting"

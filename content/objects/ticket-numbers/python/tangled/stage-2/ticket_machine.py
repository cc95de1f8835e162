from ticket_counter import TicketCounter


class TicketMachine:
    def print_ticket(self, shop: object) -> int:
        TicketCounter.instance(shop).taken += 1
        return TicketCounter.instance(shop).taken

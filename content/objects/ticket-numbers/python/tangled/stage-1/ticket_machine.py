from ticket_counter import TicketCounter


class TicketMachine:
    def print_ticket(self) -> int:
        TicketCounter.instance().taken += 1
        return TicketCounter.instance().taken

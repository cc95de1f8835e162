from ticket_counter import TicketCounter


def sign_text(counter: TicketCounter) -> str:
    if counter.called == 0:
        return "Welcome"
    return f"Number {counter.called}, {counter.waiting} waiting"

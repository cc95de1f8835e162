from acts import Acts, create, returned_list, says, wrong_type
from box_office import BoxOffice
from seat import Row, Seat


def read(order, name):
    """Accepts an attribute, a property, or a method."""
    value = getattr(order, name)
    return value() if callable(value) else value


def row(letter, text):
    return Row(letter, int(text))


class Play(Acts):
    def __init__(self, setup):
        rows = [row(chr(ord("A") + i), text) for i, text in enumerate(setup.split())]
        self.office = create("Showing", BoxOffice, rows=rows)
        self.orders = {}

    def order(self, customer, verb, party, things):
        order = getattr(self.office, verb)(party)
        if order is not None and not hasattr(order, "seats"):
            wrong_type(verb, order, "an order with seats, or None")
        self.orders[customer] = order
        return order

    @says(r"(\w+) (?P<outcome>(?:can't )?(buy|reserve)s? (\d+) (\w+)(?: and gets .+)?)")
    def adults(self, customer, verb, people, things):
        order = self.order(customer, verb, int(people), things)
        if order is None:
            return f"can't {verb} {people} {things}"
        seats = returned_list("seats", read(order, "seats"), Seat)
        names = " ".join(f"{seat.row}{seat.number}" for seat in seats)
        return f"{verb}s {people} {things} and gets {names}"

    @says(r"(\w+) gets a refund")
    def refund(self, customer):
        self.office.refund(self.orders.pop(customer))

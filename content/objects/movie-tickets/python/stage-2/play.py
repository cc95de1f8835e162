from acts import Acts, create, returned, returned_list, says, wrong_type
from box_office import BoxOffice
from party import Party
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
        order = self.order(customer, verb, Party(int(people), 0), things)
        if order is None:
            return f"can't {verb} {people} {things}"
        seats = returned_list("seats", read(order, "seats"), Seat)
        names = " ".join(f"{seat.row}{seat.number}" for seat in seats)
        return f"{verb}s {people} {things} and gets {names}"

    @says(r"(\w+) gets a refund")
    def refund(self, customer):
        self.office.refund(self.orders.pop(customer))

    @says(r"(\w+) (?P<outcome>(?:can't )?(buy|reserve)s?) (\w+) for (\d+) \w+ and (\d+) \w+")
    def family(self, customer, verb, things, adults, children):
        order = self.order(customer, verb, Party(int(adults), int(children)), things)
        return f"can't {verb}" if order is None else f"{verb}s"

    @says(r"(\w+) (?P<outcome>pays \d+|is too late)")
    def pay(self, customer):
        return "pays %d" % returned("price", read(self.orders[customer], "price"), int)

from acts import Acts, create, returned, returned_list, says
from kind import Kind
from rental import Rental


class Play(Acts):
    def __init__(self, setup):
        self.rental = create("BeachRental", Rental)

    @says(r"(\w+) rents a (\w+) and gets (?P<outcome>.+)")
    def rent(self, customer, kind):
        return ", ".join(returned_list("rent", self.rental.rent(customer, Kind[kind.upper()]), str))

    @says(r"(\w+) swaps it for a (\w+) and gets (?P<outcome>.+)")
    def swap(self, customer, kind):
        return ", ".join(returned_list("swap", self.rental.swap(customer, Kind[kind.upper()]), str))

    @says(r"(\w+) pays (?P<outcome>\d+) for (\d+) hours?")
    def give_back(self, customer, hours):
        return "%d" % returned("give_back", self.rental.give_back(customer, int(hours)), int)

    @says(r"A (\w+) for (\d+) hours? costs (?P<outcome>\d+)")
    def quote(self, kind, hours):
        return "%d" % returned("quote", self.rental.quote(Kind[kind.upper()], int(hours)), int)

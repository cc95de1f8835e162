from kind import Kind
from rental import Rental
from vehicle import Vehicle, make_vehicle


class BeachRental(Rental):
    _last_number = 0

    def __init__(self) -> None:
        self._rented: dict[str, Vehicle] = {}

    def rent(self, customer: str, kind: Kind) -> list[str]:
        vehicle = make_vehicle(kind)
        self._rented[customer] = vehicle
        BeachRental._last_number += 1
        return [f"{vehicle.name} {BeachRental._last_number}", *vehicle.equipment]

    def swap(self, customer: str, kind: Kind) -> list[str]:
        return self.rent(customer, kind)

    def give_back(self, customer: str, hours: int) -> int:
        return self._rented.pop(customer).price(hours)

    def quote(self, kind: Kind, hours: int) -> int:
        return make_vehicle(kind).price(hours)

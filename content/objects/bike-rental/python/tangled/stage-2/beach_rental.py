from kind import Kind
from rental import Rental
from vehicle import Vehicle


class BeachRental(Rental):
    def __init__(self) -> None:
        self.rented: dict[str, Vehicle] = {}
        self.number = 0

    def rent(self, customer: str, kind: Kind) -> list[str]:
        self.number += 1
        vehicle = Vehicle()
        if kind == Kind.BIKE:
            vehicle.name = f"bike {self.number}"
            vehicle.hourly_rate = 5
            vehicle.equipment = ["helmet", "lock"]
        elif kind == Kind.KAYAK:
            vehicle.name = f"kayak {self.number}"
            vehicle.hourly_rate = 8
            vehicle.min_hours = 2
            vehicle.equipment = ["paddle", "life vest"]
        elif kind == Kind.TANDEM:
            vehicle.name = f"tandem {self.number}"
            vehicle.hourly_rate = 9
            vehicle.equipment = ["helmet", "helmet", "lock"]
        self.rented[customer] = vehicle
        return [vehicle.name] + vehicle.equipment

    def swap(self, customer: str, kind: Kind) -> list[str]:
        self.number += 1
        other = Vehicle()
        if kind == Kind.BIKE:
            other.name = f"bike {self.number}"
            other.hourly_rate = 5
            other.equipment = ["helmet", "lock"]
        elif kind == Kind.KAYAK:
            other.name = f"kayak {self.number}"
            other.hourly_rate = 8
            other.min_hours = 2
            other.equipment = ["paddle", "life vest"]
        elif kind == Kind.TANDEM:
            other.name = f"tandem {self.number}"
            other.hourly_rate = 9
            other.equipment = ["helmet", "helmet", "lock"]
        self.rented[customer] = other
        return [other.name] + other.equipment

    def give_back(self, customer: str, hours: int) -> int:
        vehicle = self.rented.pop(customer)
        return vehicle.hourly_rate * max(hours, vehicle.min_hours)

    def quote(self, kind: Kind, hours: int) -> int:
        asked = Vehicle()
        if kind == Kind.BIKE:
            asked.hourly_rate = 5
        elif kind == Kind.KAYAK:
            asked.hourly_rate = 8
            asked.min_hours = 2
        elif kind == Kind.TANDEM:
            asked.hourly_rate = 9
        return asked.hourly_rate * max(hours, asked.min_hours)

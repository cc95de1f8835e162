from dataclasses import dataclass

from kind import Kind


@dataclass(frozen=True)
class Vehicle:
    name: str
    equipment: tuple[str, ...]
    hourly_rate: int
    min_hours: int = 1

    def price(self, hours: int) -> int:
        return self.hourly_rate * max(hours, self.min_hours)


def make_vehicle(kind: Kind) -> Vehicle:
    match kind:
        case Kind.BIKE:
            return Vehicle("bike", ("helmet", "lock"), hourly_rate=5)
        case Kind.KAYAK:
            return Vehicle("kayak", ("paddle", "life vest"), hourly_rate=8, min_hours=2)
        case Kind.TANDEM:
            return Vehicle("tandem", ("helmet", "helmet", "lock"), hourly_rate=9, min_hours=2)

from dataclasses import dataclass


@dataclass(frozen=True)
class Trip:
    driver: str
    price: int  # as the rider saw it before the ride

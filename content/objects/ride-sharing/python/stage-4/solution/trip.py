from dataclasses import dataclass


@dataclass(frozen=True)
class Trip:
    driver: str
    price: int  # as the rider saw it before the ride
    declined: frozenset[str]  # drivers who didn't want this ride

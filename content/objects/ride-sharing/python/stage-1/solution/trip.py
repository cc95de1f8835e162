from dataclasses import dataclass


@dataclass(frozen=True)
class Trip:
    driver: str

from dataclasses import dataclass


@dataclass(frozen=True)
class Item:
    name: str
    count: int
    cents: int  # the price of one

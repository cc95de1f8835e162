from dataclasses import dataclass


@dataclass(frozen=True)
class Square:
    """Files and ranks go from 1 to 8: a1 is (1, 1), h1 is (8, 1), and h8 is (8, 8)."""

    file: int
    rank: int

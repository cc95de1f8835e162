from dataclasses import dataclass


@dataclass(frozen=True)
class Ride:
    """A rider wants to go from one block to another."""

    rider: str
    start: int
    end: int

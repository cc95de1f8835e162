from dataclasses import dataclass


@dataclass(frozen=True)
class Party:
    """People who want to sit together."""

    adults: int
    children: int

    @property
    def size(self) -> int:
        return self.adults + self.children

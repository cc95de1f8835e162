from dataclasses import dataclass
from enum import Enum, auto


class Kind(Enum):
    BOOK = auto()
    FILM = auto()


@dataclass(frozen=True)
class Item:
    """Two copies of the same title are equal."""

    title: str
    kind: Kind

from enum import Enum, auto


class Mode(Enum):
    """Which song plays first."""

    FIRST_COME = auto()
    POPULAR = auto()

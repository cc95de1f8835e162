from enum import Enum, auto


class Kind(Enum):
    """What kind of account somebody opens."""

    CHECKING = auto()
    FIXED = auto()

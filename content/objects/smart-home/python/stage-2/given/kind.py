from enum import Enum, auto


class Kind(Enum):
    """What a device is."""

    LAMP = auto()
    HEATER = auto()
    LOCK = auto()
    BLIND = auto()

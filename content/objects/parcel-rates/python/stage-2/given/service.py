from enum import Enum, auto


class Service(Enum):
    """How a parcel travels."""

    LOCKER = auto()
    COURIER = auto()
    LETTER = auto()

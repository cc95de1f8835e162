from enum import Enum, auto


class Kind(Enum):
    BIKE = auto()
    KAYAK = auto()

from dataclasses import dataclass
from enum import Enum, auto


class Color(Enum):
    WHITE = auto()
    BLACK = auto()

    def opponent(self) -> "Color":
        return Color.BLACK if self is Color.WHITE else Color.WHITE


class Kind(Enum):
    KING = auto()
    ROOK = auto()
    BISHOP = auto()


@dataclass(frozen=True)
class Piece:
    color: Color
    kind: Kind

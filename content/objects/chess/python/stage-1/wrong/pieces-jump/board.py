from moves import MOVES
from piece import Color, Piece
from square import Square

SIZE = 8


class Board:
    """Where the pieces are at one point in the game. Immutable."""

    def __init__(self, pieces: dict[Square, Piece]) -> None:
        self._pieces = dict(pieces)

    def at(self, square: Square) -> Piece | None:
        return self._pieces.get(square)

    def has(self, color: Color, square: Square) -> bool:
        piece = self.at(square)
        return piece is not None and piece.color == color

    def reaches(self, start: Square, end: Square) -> bool:
        """Return whether the piece on start gets to end without being blocked."""
        moves = MOVES[self._pieces[start].kind]
        for files, ranks in moves.steps:
            for distance in range(1, SIZE):
                square = Square(start.file + distance * files, start.rank + distance * ranks)
                if square == end:
                    return True
                if not moves.slides:
                    break
        return False

    def after(self, start: Square, end: Square) -> "Board":
        pieces = dict(self._pieces)
        pieces[end] = pieces.pop(start)
        return Board(pieces)

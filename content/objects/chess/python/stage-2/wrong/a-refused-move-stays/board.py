from moves import MOVES
from piece import Color, Kind, Piece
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
                if not moves.slides or square in self._pieces:
                    break
        return False

    def after(self, start: Square, end: Square) -> "Board":
        pieces = self._pieces
        pieces[end] = pieces.pop(start)
        return Board(pieces)

    def is_in_check(self, color: Color) -> bool:
        king = Piece(color, Kind.KING)
        square = next(square for square, piece in self._pieces.items() if piece == king)
        return self.is_attacked(square, color.opponent())

    def is_attacked(self, square: Square, by: Color) -> bool:
        return any(self.has(by, start) and self.reaches(start, square) for start in self._pieces)

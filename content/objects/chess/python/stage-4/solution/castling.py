from board import SIZE, Board
from piece import Color, Kind, Piece
from square import Square


class Castling:
    """The king moves two squares toward a rook, and the rook jumps over it."""

    def __init__(self) -> None:
        # Squares that a piece has left or reached. What's on any other square has never moved.
        self._touched: set[Square] = set()

    def remember(self, start: Square, end: Square) -> None:
        self._touched |= {start, end}

    def after(self, board: Board, color: Color, start: Square, end: Square) -> Board | None:
        """Return the board after castling, or None if this isn't castling or isn't allowed."""
        side = 1 if end.file > start.file else -1
        corner = Square(SIZE if side > 0 else 1, start.rank)
        crossed = Square(start.file + side, start.rank)
        allowed = (
            board.at(start) == Piece(color, Kind.KING)
            and board.at(corner) == Piece(color, Kind.ROOK)
            and end == Square(start.file + 2 * side, start.rank)
            and self._touched.isdisjoint({start, corner})
            and board.reaches(corner, start)
            and not board.is_in_check(color)
            and not board.is_attacked(crossed, color.opponent())
        )
        return board.after(start, end).after(corner, crossed) if allowed else None

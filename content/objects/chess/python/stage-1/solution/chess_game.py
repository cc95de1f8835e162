from board import Board
from game import Game
from piece import Color, Piece
from square import Square


class ChessGame(Game):
    def __init__(self, pieces: dict[Square, Piece]) -> None:
        self._board = Board(pieces)
        self._turn = Color.WHITE

    def move(self, start: Square, end: Square) -> bool:
        board = self._after(start, end)
        if board is None:
            return False
        self._board = board
        self._turn = self._turn.opponent()
        return True

    def _after(self, start: Square, end: Square) -> Board | None:
        """Return the board after the move, or None if the player has no such move."""
        if not self._board.has(self._turn, start) or self._board.has(self._turn, end):
            return None
        if self._board.reaches(start, end):
            return self._board.after(start, end)
        return None

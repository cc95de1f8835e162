from board import Board
from castling import Castling
from game import Game
from piece import Color, Piece
from square import Square


class ChessGame(Game):
    def __init__(self, pieces: dict[Square, Piece]) -> None:
        self._board = Board(pieces)
        self._turn = Color.WHITE
        self._castling = Castling()

    def move(self, start: Square, end: Square) -> bool:
        board = self._after(start, end)
        if board is None or board.is_in_check(self._turn):
            return False
        self._castling.remember(start, end)
        self._board = board
        self._turn = self._turn.opponent()
        return True

    def _after(self, start: Square, end: Square) -> Board | None:
        """Return the board after the move, or None if the player has no such move."""
        if not self._board.has(self._turn, start) or self._board.has(self._turn, end):
            return None
        if self._board.reaches(start, end):
            return self._board.after(start, end)
        return self._castling.after(self._board, self._turn, start, end)

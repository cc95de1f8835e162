from game import Game
from piece import Piece
from square import Square


class ChessGame(Game):
    def __init__(self, pieces: dict[Square, Piece]) -> None:
        pass

    def move(self, start: Square, end: Square) -> bool:
        raise NotImplementedError

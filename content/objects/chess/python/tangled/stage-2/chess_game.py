from game import Game
from piece import Color, Kind, Piece
from square import Square


class ChessGame(Game):
    def __init__(self, pieces: dict[Square, Piece]) -> None:
        self.board = {(square.file, square.rank): piece for square, piece in pieces.items()}
        self.white_to_move = True

    def move(self, start: Square, end: Square) -> bool:
        piece = self.board.get((start.file, start.rank))
        if piece is None or (piece.color == Color.WHITE) != self.white_to_move:
            return False
        target = self.board.get((end.file, end.rank))
        if target and target.color == piece.color:
            return False
        files, ranks = end.file - start.file, end.rank - start.rank
        dx, dy = (files > 0) - (files < 0), (ranks > 0) - (ranks < 0)
        if piece.kind == Kind.KING:
            if abs(files) > 1 or abs(ranks) > 1:
                return False
        elif piece.kind == Kind.ROOK:
            if files != 0 and ranks != 0:
                return False
            for i in range(1, abs(files + ranks)):
                if (start.file + i * dx, start.rank + i * dy) in self.board:
                    return False
        else:
            if abs(files) != abs(ranks):
                return False
            for i in range(1, abs(files)):
                if (start.file + i * dx, start.rank + i * dy) in self.board:
                    return False
        before = dict(self.board)
        self.board[end.file, end.rank] = piece
        del self.board[start.file, start.rank]
        for (file, rank), king in self.board.items():
            if king == Piece(piece.color, Kind.KING) and self.attacked(file, rank, piece.color):
                self.board = before
                return False
        self.white_to_move = not self.white_to_move
        return True

    def attacked(self, file: int, rank: int, color: Color) -> bool:
        for x in (-1, 0, 1):
            for y in (-1, 0, 1):
                if x == 0 and y == 0:
                    continue
                i = 1
                while i < 8 and (file + i * x, rank + i * y) not in self.board:
                    i += 1
                other = self.board.get((file + i * x, rank + i * y))
                if other and other.color != color:
                    if other.kind == Kind.KING and i == 1:
                        return True
                    if other.kind == Kind.ROOK and x * y == 0:
                        return True
                    if other.kind == Kind.BISHOP and x * y != 0:
                        return True
        return False

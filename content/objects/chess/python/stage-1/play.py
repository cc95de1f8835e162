from acts import Acts, create, returned, says
from game import Game
from piece import Color, Kind, Piece
from square import Square

KINDS = dict(zip("KRBN", Kind))


def square(name):
    return Square("abcdefgh".index(name[0]) + 1, int(name[1]))


class Play(Acts):
    def __init__(self, setup):
        pieces = {}
        for side in setup.split(" · "):
            color, *names = side.split()
            for name in names:
                pieces[square(name[1:])] = Piece(Color[color.upper()], KINDS[name[0]])
        self.game = create("ChessGame", Game, pieces=pieces)

    @says(r"\w+ (?P<outcome>moves|can't move) [A-Z]?([a-h][1-8]) to ([a-h][1-8])")
    def move(self, start, end):
        moved = returned("move", self.game.move(square(start), square(end)), bool)
        return "moves" if moved else "can't move"

from dataclasses import dataclass

from piece import Kind

Step = tuple[int, int]  # files, ranks


@dataclass(frozen=True)
class Moves:
    """How a kind of piece moves. A sliding piece can repeat its step."""

    steps: list[Step]
    slides: bool


def rotations(files: int, ranks: int) -> list[Step]:
    """Return a step in all four directions."""
    return [(files, ranks), (-ranks, files), (-files, -ranks), (ranks, -files)]


MOVES = {
    Kind.KING: Moves(rotations(1, 0) + rotations(1, 1), slides=False),
    Kind.ROOK: Moves(rotations(1, 0), slides=True),
    Kind.BISHOP: Moves(rotations(1, 1), slides=True),
    Kind.KNIGHT: Moves(rotations(1, 2), slides=False),
}

from abc import ABC, abstractmethod

from square import Square


class Game(ABC):
    @abstractmethod
    def move(self, start: Square, end: Square) -> bool:
        """Move a piece and capture what's on its new square.

        Return False, and change nothing, if the move isn't allowed.
        """

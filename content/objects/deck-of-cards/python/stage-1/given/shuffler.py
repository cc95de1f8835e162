from abc import ABC, abstractmethod

from card import Card


class Shuffler(ABC):
    @abstractmethod
    def shuffle(self, cards: list[Card]) -> list[Card]:
        """Return a shuffled copy. Its first card is the top one."""

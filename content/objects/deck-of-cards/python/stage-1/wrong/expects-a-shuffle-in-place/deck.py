from collections import deque

from card import Card
from shuffler import Shuffler


class Deck:
    """A shuffled deck, face down."""

    def __init__(self, cards: list[Card], shuffler: Shuffler) -> None:
        shuffler.shuffle(cards)
        self._cards = deque(cards)

    def __len__(self) -> int:
        return len(self._cards)

    def draw(self) -> Card:
        return self._cards.popleft()

from collections import deque

from card import Card
from shuffler import Shuffler


class Deck:
    """A shuffled deck, face down, and its discard pile."""

    def __init__(self, cards: list[Card], shuffler: Shuffler) -> None:
        self._cards = deque(shuffler.shuffle(cards))
        self._shuffler = shuffler
        self._discarded: list[Card] = []

    def __len__(self) -> int:
        return len(self._cards) + len(self._discarded)

    def draw(self) -> Card:
        if not self._cards:
            self._cards.extend(self._shuffler.shuffle(self._discarded))
            self._discarded.clear()
        return self._cards.popleft()

    def discard(self, card: Card) -> None:
        self._discarded.append(card)

from collections import defaultdict

from blackjack import best_score
from card import Card
from deck import Deck
from shuffler import Shuffler
from table import Table


class CardTable(Table):
    def __init__(self, cards: list[Card], shuffler: Shuffler) -> None:
        self._cards = list(cards)
        self._shuffler = shuffler
        self.new_round()

    def deal(self, player: str, count: int) -> bool:
        if count > len(self._deck):
            return False
        self._hands[player].extend(self._deck.draw() for _ in range(count))
        return True

    def hand(self, player: str) -> list[Card]:
        return list(self._hands[player])

    def new_round(self) -> None:
        self._hands: dict[str, list[Card]] = defaultdict(list)
        self._deck = Deck(self._cards, self._shuffler)

    def score(self, player: str) -> int:
        return best_score(self._hands[player])

    def discard(self, player: str, card: Card) -> None:
        self._hands[player].remove(card)
        self._deck.discard(card)

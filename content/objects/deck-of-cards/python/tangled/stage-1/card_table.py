from card import Card
from shuffler import Shuffler
from table import Table


class CardTable(Table):
    def __init__(self, cards: list[Card], shuffler: Shuffler) -> None:
        self.shuffler = shuffler
        self.cards = shuffler.shuffle(cards)
        self.next = 0
        self.hands: dict[str, list[Card]] = {}

    def deal(self, player: str, count: int) -> bool:
        if self.next + count > len(self.cards):
            return False
        for _ in range(count):
            card = self.cards[self.next]
            self.next += 1
            self.hands.setdefault(player, []).append(card)
        return True

    def hand(self, player: str) -> list[Card]:
        return self.hands.get(player, [])

    def new_round(self) -> None:
        self.cards = self.shuffler.shuffle(self.cards)
        self.next = 0
        self.hands.clear()

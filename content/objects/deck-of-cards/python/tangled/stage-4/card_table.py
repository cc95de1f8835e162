from collections import Counter

from card import Card, Rank
from shuffler import Shuffler
from table import Table


class CardTable(Table):
    def __init__(self, cards: list[Card], shuffler: Shuffler) -> None:
        self.shuffler = shuffler
        self.cards = shuffler.shuffle(cards)
        self.next = 0
        self.hands: dict[str, list[Card]] = {}
        self.all = cards
        self.discarded: list[Card] = []
        self.points: Counter[str] = Counter()
        self.jokers: Counter[str] = Counter()
        self.aces: Counter[str] = Counter()

    def deal(self, player: str, count: int) -> bool:
        if self.next + count > len(self.cards) + len(self.discarded):
            return False
        for _ in range(count):
            if self.next == len(self.cards):
                self.cards = self.shuffler.shuffle(self.discarded)
                self.discarded.clear()
                self.next = 0
            card = self.cards[self.next]
            self.next += 1
            self.hands.setdefault(player, []).append(card)
            if card.rank == Rank.ACE:
                self.aces[player] += 1
                self.points[player] += 1
            elif card.rank == Rank.JOKER:
                self.jokers[player] += 1
                self.points[player] += 1
            elif card.rank in (Rank.JACK, Rank.QUEEN, Rank.KING):
                self.points[player] += 10
            else:
                self.points[player] += card.rank.value
        return True

    def hand(self, player: str) -> list[Card]:
        return self.hands.get(player, [])

    def new_round(self) -> None:
        self.cards = self.shuffler.shuffle(self.all)
        self.discarded.clear()
        self.next = 0
        self.hands.clear()
        self.points.clear()
        self.aces.clear()
        self.jokers.clear()

    def score(self, player: str) -> int:
        score = self.points[player]
        if self.jokers[player] > 0 and score <= 21:
            wild = self.jokers[player] + self.aces[player]
            return min(score + wild * 10, 21)
        if self.aces[player] > 0 and score <= 11:
            return score + 10
        return score

    def discard(self, player: str, card: Card) -> None:
        self.hands[player].remove(card)
        self.discarded.append(card)
        if card.rank == Rank.ACE:
            self.aces[player] -= 1
            self.points[player] -= 1
        elif card.rank == Rank.JOKER:
            self.jokers[player] -= 1
            self.points[player] -= 1
        elif card.rank in (Rank.JACK, Rank.QUEEN, Rank.KING):
            self.points[player] -= 10
        else:
            self.points[player] -= card.rank.value

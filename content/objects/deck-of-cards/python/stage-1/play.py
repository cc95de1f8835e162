from acts import Acts, create, returned, returned_list, says
from card import Card, Rank, Suit
from shuffler import Shuffler
from table import Table

RANKS = dict(zip(Rank, "A 2 3 4 5 6 7 8 9 10 J Q K Joker".split()))
SUITS = dict(zip(Suit, ["♣", "♦", "♥", "♠", ""]))
CARDS = {RANKS[rank] + SUITS[suit]: Card(rank, suit) for rank in Rank for suit in Suit}


class StackedShuffler(Shuffler):
    """Puts the cards in the order of the setup, even if some of them are missing."""

    def __init__(self, order):
        self._order = order

    def shuffle(self, cards):
        left, shuffled = list(cards), []
        for card in self._order:
            if card in left:
                left.remove(card)
                shuffled.append(card)
        return shuffled


class Play(Acts):
    def __init__(self, setup):
        order = [CARDS[name] for name in setup.split()]
        self.table = create("CardTable", Table, cards=order[::-1], shuffler=StackedShuffler(order))

    @says(r"(\w+) (?P<outcome>gets|can't get) (\d+) cards?")
    def deal(self, player, count):
        dealt = returned("deal", self.table.deal(player, int(count)), bool)
        return "gets" if dealt else "can't get"

    @says(r"(\w+) holds (?P<outcome>.+)")
    def hand(self, player):
        hand = returned_list("hand", self.table.hand(player), Card)
        hand.sort(key=lambda card: (card.rank.value, card.suit.value))
        return " ".join(RANKS[card.rank] + SUITS[card.suit] for card in hand) or "nothing"

    @says(r"A new round starts")
    def new_round(self):
        self.table.new_round()

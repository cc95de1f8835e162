from card import Card
from shuffler import Shuffler
from table import Table


class CardTable(Table):
    def __init__(self, cards: list[Card], shuffler: Shuffler) -> None:
        pass

    def deal(self, player: str, count: int) -> bool:
        raise NotImplementedError

    def hand(self, player: str) -> list[Card]:
        raise NotImplementedError

    def new_round(self) -> None:
        raise NotImplementedError

from abc import ABC, abstractmethod

from card import Card


class Table(ABC):
    @abstractmethod
    def deal(self, player: str, count: int) -> bool:
        """Deal from the top of the deck. Return False and deal none if there aren't enough."""

    @abstractmethod
    def hand(self, player: str) -> list[Card]:
        """Return the player's cards in any order."""

    @abstractmethod
    def new_round(self) -> None:
        """Collect all cards and shuffle them."""

from abc import ABC, abstractmethod

from card import Card


class Table(ABC):
    @abstractmethod
    def deal(self, player: str, count: int) -> bool:
        """Deal from the top of the deck.

        Return False and deal none if there aren't enough, even with the discard pile.
        """

    @abstractmethod
    def hand(self, player: str) -> list[Card]:
        """Return the player's cards in any order."""

    @abstractmethod
    def new_round(self) -> None:
        """Collect all cards and shuffle them."""

    @abstractmethod
    def score(self, player: str) -> int:
        """Return what the player's cards are worth in blackjack."""

    @abstractmethod
    def discard(self, player: str, card: Card) -> None:
        """Put one of the player's cards on the discard pile."""

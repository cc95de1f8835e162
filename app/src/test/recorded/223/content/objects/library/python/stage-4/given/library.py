from abc import ABC, abstractmethod
from datetime import date

from item import Item


class Library(ABC):
    @abstractmethod
    def borrow(self, member: str, item: Item, today: date) -> bool:
        """Lend a copy to the member.

        Return False if no copy is available to the member, or if they're at the limit for this kind.
        """

    @abstractmethod
    def give_back(self, member: str, item: Item, today: date) -> int:
        """Take the copy back and return the late fee in cents, or 0 if it's on time."""

    @abstractmethod
    def hold(self, member: str, item: Item) -> bool:
        """Put the member at the end of the line for this title.

        Return False, and change nothing, if there's a copy that isn't kept for anyone.
        """

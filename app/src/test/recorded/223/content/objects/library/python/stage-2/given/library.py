from abc import ABC, abstractmethod
from datetime import date

from item import Item


class Library(ABC):
    @abstractmethod
    def borrow(self, member: str, item: Item, today: date) -> bool:
        """Lend a copy to the member.

        Return False if every copy is out, or if the member is at the limit for this kind.
        """

    @abstractmethod
    def give_back(self, member: str, item: Item, today: date) -> int:
        """Take the copy back and return the late fee in cents, or 0 if it's on time."""

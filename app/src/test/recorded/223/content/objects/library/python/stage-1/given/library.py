from abc import ABC, abstractmethod

from item import Item


class Library(ABC):
    @abstractmethod
    def borrow(self, member: str, item: Item) -> bool:
        """Lend a copy to the member.

        Return False if every copy is out, or if the member is at the limit for this kind.
        """

    @abstractmethod
    def give_back(self, member: str, item: Item) -> None:
        """Take the copy back."""

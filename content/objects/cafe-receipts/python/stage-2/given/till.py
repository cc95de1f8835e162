from abc import ABC, abstractmethod

from item import Item


class Till(ABC):
    @abstractmethod
    def receipt(self, items: list[Item]) -> str:
        """Return the lines of the receipt, separated by newlines."""

    @abstractmethod
    def entry(self, items: list[Item]) -> str:
        """Return one line for the accountant, such as 19.17;1.53;20.70."""

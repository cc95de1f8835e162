from abc import ABC, abstractmethod

from item import Item


class Till(ABC):
    @abstractmethod
    def receipt(self, items: list[Item]) -> str:
        """Return the lines of the receipt, separated by newlines."""

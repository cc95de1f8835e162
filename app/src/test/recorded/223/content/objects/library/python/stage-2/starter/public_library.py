from datetime import date

from item import Item
from library import Library


class PublicLibrary(Library):
    def __init__(self, copies: list[Item]) -> None:
        pass

    def borrow(self, member: str, item: Item, today: date) -> bool:
        raise NotImplementedError

    def give_back(self, member: str, item: Item, today: date) -> int:
        raise NotImplementedError

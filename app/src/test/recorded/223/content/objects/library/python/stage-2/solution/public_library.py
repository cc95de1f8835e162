from collections import Counter
from datetime import date
from typing import NamedTuple

from item import Item, Kind
from library import Library
from terms import TERMS


class Loan(NamedTuple):
    member: str
    item: Item


class PublicLibrary(Library):
    def __init__(self, copies: list[Item]) -> None:
        self._shelf: Counter[Item] = Counter(copies)
        self._loans: dict[Loan, date] = {}

    def borrow(self, member: str, item: Item, today: date) -> bool:
        if self._is_at_limit(member, item.kind) or self._shelf[item] == 0:
            return False
        self._shelf[item] -= 1
        self._loans[Loan(member, item)] = today
        return True

    def give_back(self, member: str, item: Item, today: date) -> int:
        self._shelf[item] += 1
        return TERMS[item.kind].late_fee(self._loans.pop(Loan(member, item)), today)

    def _is_at_limit(self, member: str, kind: Kind) -> bool:
        count = sum(loan.member == member and loan.item.kind is kind for loan in self._loans)
        return count >= TERMS[kind].limit

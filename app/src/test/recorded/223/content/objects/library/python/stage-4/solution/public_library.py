from collections import Counter
from datetime import date
from typing import NamedTuple

from holds import Holds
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
        self._holds = Holds()

    def borrow(self, member: str, item: Item, today: date) -> bool:
        if self._is_at_limit(member, item.kind) or not self._is_available(member, item):
            return False
        self._shelf[item] -= 1
        self._holds.discard(member, item)
        self._loans[Loan(member, item)] = today
        return True

    def give_back(self, member: str, item: Item, today: date) -> int:
        self._shelf[item] += 1
        return TERMS[item.kind].late_fee(self._loans.pop(Loan(member, item)), today)

    def hold(self, member: str, item: Item) -> bool:
        if self._is_available(member, item):
            return False
        self._holds.add(member, item)
        return True

    def _is_available(self, member: str, item: Item) -> bool:
        return self._shelf[item] > self._holds.ahead(member, item)

    def _is_at_limit(self, member: str, kind: Kind) -> bool:
        count = sum(loan.member == member and loan.item.kind is kind for loan in self._loans)
        return count >= TERMS[kind].limit

from collections import defaultdict

from item import Item


class Holds:
    """Who is waiting for which title."""

    def __init__(self) -> None:
        self._lines: dict[Item, list[str]] = defaultdict(list)

    def add(self, member: str, item: Item) -> None:
        self._lines[item].append(member)

    def discard(self, member: str, item: Item) -> None:
        if member in self._lines[item]:
            self._lines[item].remove(member)

    def ahead(self, member: str, item: Item) -> int:
        """How many others get a copy before this member does."""
        line = self._lines[item]
        return line.index(member) if member in line else len(line)

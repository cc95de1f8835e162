"""Spares the kitchen's computer."""

from kitchen import Dish, Kitchen


class Menus:
    def __init__(self, kitchen: Kitchen) -> None:
        self._kitchen = kitchen
        self._known: dict[str, list[Dish]] = {}

    def of(self, day: str) -> list[Dish]:
        if day not in self._known:
            self._known[day] = self._kitchen.dishes(day)
        return self._known[day]

    def changed(self, day: str) -> None:
        self._known.pop(day, None)

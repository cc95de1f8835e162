"""Stands in for the kitchen's computer, which takes seconds to answer."""

from dataclasses import dataclass

COURSES = ["starter", "main", "dessert"]


@dataclass
class Dish:
    course: str
    name: str
    cents: int
    allergens: frozenset[str] = frozenset()


class Kitchen:
    def __init__(self) -> None:
        self._rows: dict[tuple[str, str], tuple[str, int, list[str]]] = {}
        self.calls = 0

    def add(self, day: str, course: str, name: str, cents: int, allergens: list[str]) -> None:
        if course not in COURSES:
            raise ValueError(f"there is no course {course}")
        if (day, name) in self._rows:
            raise ValueError(f"{name} is already on the menu")
        self._rows[day, name] = (course, cents, allergens)

    def remove(self, day: str, name: str) -> None:
        if self._rows.pop((day, name), None) is None:
            raise ValueError(f"{name} isn't on the menu")

    def dishes(self, wanted: str) -> list[Dish]:
        """In the order of the menu."""
        self.calls += 1
        found = [
            Dish(course, name, cents, frozenset(allergens))
            for (day, name), (course, cents, allergens) in self._rows.items()
            if day == wanted
        ]
        return sorted(found, key=lambda dish: COURSES.index(dish.course))

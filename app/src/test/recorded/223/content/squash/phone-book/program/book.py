"""The people, by name."""

from dataclasses import dataclass

from names import key


@dataclass
class Person:
    name: str
    team: str
    extension: int

    def __str__(self) -> str:
        return f"{self.extension} {self.name} ({self.team})"


class Book:
    def __init__(self) -> None:
        self._people: dict[str, Person] = {}

    def people(self) -> list[Person]:
        return sorted(self._people.values(), key=lambda person: person.extension)

    def get(self, name: str) -> Person:
        if key(name) not in self._people:
            raise ValueError(f"there is no {name}")
        return self._people[key(name)]

    def add(self, name: str, team: str, extension: int) -> Person:
        self._require_unused(name)
        if any(person.extension == extension for person in self._people.values()):
            raise ValueError(f"extension {extension} is taken")
        person = Person(name, team, extension)
        self._people[key(name)] = person
        return person

    def rename(self, name: str, new_name: str) -> Person:
        person = self.get(name)
        if key(new_name) != key(name):
            self._require_unused(new_name)
        del self._people[key(name)]
        person.name = new_name
        self._people[key(new_name)] = person
        return person

    def move(self, name: str, team: str) -> Person:
        person = self.get(name)
        person.team = team
        return person

    def remove(self, name: str) -> Person:
        person = self.get(name)
        del self._people[key(name)]
        return person

    def _require_unused(self, name: str) -> None:
        if key(name) in self._people:
            raise ValueError(f"{name} is already in the book")

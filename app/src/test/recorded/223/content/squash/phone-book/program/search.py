"""Finds people by the beginnings of their names."""

from book import Person
from names import words


def find(people: list[Person], text: str) -> list[Person]:
    wanted = words(text)
    if not wanted:
        raise ValueError("type at least one letter")
    return [person for person in people if matches(words(person.name), wanted)]


def matches(name: list[str], wanted: list[str]) -> bool:
    return all(any(word.startswith(start) for word in name) for start in wanted)

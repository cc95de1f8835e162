"""A team exists as long as someone is on it."""

from book import Person


def members(people: list[Person], team: str) -> list[Person]:
    return [person for person in people if person.team.casefold() == team.casefold()]


def sizes(people: list[Person]) -> list[tuple[str, int]]:
    """In the order of the people, and spelled as for the first member."""
    found: dict[str, list[Person]] = {}
    for person in people:
        found.setdefault(person.team.casefold(), []).append(person)
    return [(team[0].team, len(team)) for team in found.values()]

"""A company's phone book: python3 main.py < commands.txt"""

import sys

import search
import teams
from book import Book, Person


def show(people: list[Person]) -> str:
    return "\n".join(str(person) for person in people) or "nobody"


def run(book: Book, line: str) -> str:
    command, _, rest = line.strip().partition(" ")
    parts = [" ".join(part.split()) for part in rest.split(";")] if rest else []
    if "" in parts:
        raise ValueError(f"a part of this {command} command is empty")
    match command, parts:
        case "add", [name, team, extension] if extension.isdecimal():
            return f"added {book.add(name, team, int(extension))}"
        case "rename", [name, new_name]:
            return f"renamed {book.rename(name, new_name)}"
        case "move", [name, team]:
            return f"moved {book.move(name, team)}"
        case "remove", [name]:
            return f"removed {book.remove(name)}"
        case "call", [name]:
            return f"calling {book.get(name).extension}"
        case "find", [text]:
            return show(search.find(book.people(), text))
        case "team", [team]:
            return show(teams.members(book.people(), team))
        case "teams", []:
            return ", ".join(f"{team}: {size}" for team, size in teams.sizes(book.people())) or "no teams"
    raise ValueError(f"can't read this {command} command")


def main() -> None:
    book = Book()
    for line in sys.stdin:
        if line.strip():
            try:
                print(run(book, line))
            except ValueError as error:
                print(f"error: {error}")


if __name__ == "__main__":
    main()

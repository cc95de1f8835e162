"""Shows guests a restaurant's menu: python3 main.py < commands.txt"""

import sys

import pages
from kitchen import Kitchen
from menus import Menus
from wishes import Wishes


def run(kitchen: Kitchen, menus: Menus, words: list[str]) -> None:
    match words:
        case []:
            pass
        case ["dish", day, course, name, price, *allergens] if price.isdecimal():
            kitchen.add(day, course, name, int(price), allergens)
            menus.changed(day)
        case ["soldout", day, name]:
            kitchen.remove(day, name)
            menus.changed(day)
        case ["menu", day, *asked]:
            wishes = Wishes.parse(asked)
            print(pages.menu(day, wishes.apply(menus.of(day))))
        case ["board", day]:
            print(pages.board(day, menus.of(day)))
        case ["calls"]:
            print(f"kitchen calls: {kitchen.calls}")
        case _:
            raise ValueError(f"can't read this {words[0]} command")


def main() -> None:
    kitchen = Kitchen()
    menus = Menus(kitchen)
    for line in sys.stdin:
        try:
            run(kitchen, menus, line.split())
        except ValueError as error:
            print(f"error: {error}")


if __name__ == "__main__":
    main()

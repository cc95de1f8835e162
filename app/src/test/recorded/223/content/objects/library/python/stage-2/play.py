from acts import Acts, create, returned, says
from item import Item, Kind
from library import Library

KINDS = {"Dune": Kind.BOOK, "Emma": Kind.BOOK, "Ulysses": Kind.BOOK, "Jaws": Kind.FILM, "Alien": Kind.FILM}


def item(title):
    return Item(title, KINDS[title])


class Play(Acts):
    def __init__(self, setup):
        self.library = create("PublicLibrary", Library, copies=[item(title) for title in setup.split()])

    @says(r"(\w+) (?P<outcome>borrows|can't borrow) the \w+ (\w+)")
    def borrow(self, member, title):
        lent = self.library.borrow(member, item(title), self.now.date())
        return "borrows" if returned("borrow", lent, bool) else "can't borrow"

    @says(r"(\w+) returns the \w+ (\w+)")
    def give_back(self, member, title):
        return returned("give_back", self.library.give_back(member, item(title), self.now.date()), int)

    @says(r"(\w+) returns the \w+ (\w+) and (?P<outcome>pays \d+)")
    def pay(self, member, title):
        return f"pays {self.give_back(member, title):d}"

from item import Kind
from library import Library


class PublicLibrary(Library):
    def __init__(self, copies):
        self.books = [copy.title for copy in copies if copy.kind == Kind.BOOK]
        self.films = [copy.title for copy in copies if copy.kind == Kind.FILM]
        self.book_counts = {}
        self.film_counts = {}

    def borrow(self, member, item):
        if item.kind == Kind.BOOK:
            if item.title not in self.books or self.book_counts.get(member, 0) >= 2:
                return False
            self.books.remove(item.title)
            self.book_counts[member] = self.book_counts.get(member, 0) + 1
        else:
            if item.title not in self.films or self.film_counts.get(member, 0) >= 1:
                return False
            self.films.remove(item.title)
            self.film_counts[member] = self.film_counts.get(member, 0) + 1
        return True

    def give_back(self, member, item):
        if item.kind == Kind.BOOK:
            self.books.append(item.title)
            self.book_counts[member] -= 1
        else:
            self.films.append(item.title)
            self.film_counts[member] -= 1

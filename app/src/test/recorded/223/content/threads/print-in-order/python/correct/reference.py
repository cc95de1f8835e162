from collections.abc import Callable
from threading import Event


class Steps:
    def __init__(self):
        self.first_done = Event()
        self.second_done = Event()

    def first(self, print_word: Callable[[], None]) -> None:
        print_word()
        self.first_done.set()

    def second(self, print_word: Callable[[], None]) -> None:
        self.first_done.wait()
        print_word()
        self.second_done.set()

    def third(self, print_word: Callable[[], None]) -> None:
        self.second_done.wait()
        print_word()

# The events belong to the class, so a second object finds them already set.
from threading import Event


class Steps:
    first_done = Event()
    second_done = Event()

    def first(self, print_word):
        print_word()
        self.first_done.set()

    def second(self, print_word):
        self.first_done.wait()
        print_word()
        self.second_done.set()

    def third(self, print_word):
        self.second_done.wait()
        print_word()

# Spins on an attribute. Don't ship it: it burns CPU while it waits.
class Steps:
    def __init__(self):
        self.printed = 0

    def first(self, print_word):
        print_word()
        self.printed = 1

    def second(self, print_word):
        while self.printed != 1:
            pass
        print_word()
        self.printed = 2

    def third(self, print_word):
        while self.printed != 2:
            pass
        print_word()

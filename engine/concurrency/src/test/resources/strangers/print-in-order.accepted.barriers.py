from threading import Barrier
class Steps:
    def __init__(self):
        self.a, self.b = Barrier(2), Barrier(2)
    def first(self, print_word):
        print_word()
        self.a.wait()
    def second(self, print_word):
        self.a.wait()
        print_word()
        self.b.wait()
    def third(self, print_word):
        self.b.wait()
        print_word()

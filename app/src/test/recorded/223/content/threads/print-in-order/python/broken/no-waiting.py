# Nothing keeps the threads in order.
class Steps:
    def first(self, print_word):
        print_word()

    def second(self, print_word):
        print_word()

    def third(self, print_word):
        print_word()

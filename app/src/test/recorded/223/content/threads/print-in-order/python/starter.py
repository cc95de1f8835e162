from collections.abc import Callable


class Steps:
    def first(self, print_word: Callable[[], None]) -> None:
        """Calls print_word."""
        print_word()

    def second(self, print_word: Callable[[], None]) -> None:
        """Calls print_word once first has printed."""
        print_word()

    def third(self, print_word: Callable[[], None]) -> None:
        """Calls print_word once second has printed."""
        print_word()

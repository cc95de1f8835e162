class FizzBuzz:
    def __init__(self, first: int, last: int):
        """Counts from first to last, and includes both. -1,000,000 <= first <= last <= 1,000,000."""

    def fizz(self, say) -> None:
        """Calls say() for each multiple of 3 that isn't a multiple of 5."""

    def buzz(self, say) -> None:
        """Calls say() for each multiple of 5 that isn't a multiple of 3."""

    def fizz_buzz(self, say) -> None:
        """Calls say() for each multiple of 15."""

    def number(self, say) -> None:
        """Calls say(n) with each remaining number."""

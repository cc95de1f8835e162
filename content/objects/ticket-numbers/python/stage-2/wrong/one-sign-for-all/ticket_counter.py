class TicketCounter:
    """The numbers of one day in one shop."""

    _called = 0

    def __init__(self) -> None:
        self._taken = 0
        TicketCounter._called = 0

    @property
    def called(self) -> int:
        """The last number that was called, or 0."""
        return TicketCounter._called

    @property
    def waiting(self) -> int:
        return self._taken - TicketCounter._called

    def take(self) -> int:
        self._taken += 1
        return self._taken

    def call(self) -> int | None:
        if self.waiting == 0:
            return None
        TicketCounter._called += 1
        return TicketCounter._called

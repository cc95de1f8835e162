from abc import ABC, abstractmethod


class Bakery(ABC):
    @abstractmethod
    def take_number(self) -> int:
        """Give a customer the next number."""

    @abstractmethod
    def call_next(self) -> int | None:
        """Call the next number, or return None if nobody is waiting."""

    @abstractmethod
    def sign(self) -> str:
        """Return "Number 3, 2 waiting", or "Welcome" if no number was called today."""

    @abstractmethod
    def begin_day(self) -> None:
        """Start a new day."""

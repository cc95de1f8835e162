from abc import ABC, abstractmethod

from kind import Kind


class Bank(ABC):
    """All amounts are whole dollars above 0. Everyone opens one account before they use it."""

    @abstractmethod
    def open(self, owner: str, kind: Kind) -> None:
        """Open an empty account."""

    @abstractmethod
    def deposit(self, owner: str, amount: int) -> None:
        """Add money to the owner's account."""

    @abstractmethod
    def withdraw(self, owner: str, amount: int) -> bool:
        """Return whether the owner got the money."""

    @abstractmethod
    def transfer(self, sender: str, recipient: str, amount: int) -> bool:
        """Return whether the money moved. The two owners are different people."""

    @abstractmethod
    def end_month(self) -> None:
        """Charge the monthly fees."""

    @abstractmethod
    def balance(self, owner: str) -> int:
        """Return how much is in the owner's account."""

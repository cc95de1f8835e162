from abc import ABC, abstractmethod


class Account(ABC):
    monthly_fee = 0

    def __init__(self) -> None:
        self._balance = 0

    @property
    def balance(self) -> int:
        return self._balance

    @abstractmethod
    def available(self) -> int:
        """Return the most that the owner can take out right now."""

    def deposit(self, amount: int) -> None:
        self._balance += amount

    def withdraw(self, amount: int) -> bool:
        """Return whether the owner got the money. Any account may refuse."""
        if amount > self.available():
            return False
        self._balance -= amount
        return True

    def end_month(self) -> None:
        self._balance -= min(self._balance, self.monthly_fee)

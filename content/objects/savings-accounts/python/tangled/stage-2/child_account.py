from account import Account


class ChildAccount(Account):
    def withdraw(self, amount: int) -> None:
        if amount > 20:
            raise ValueError("That's too much for a child")
        super().withdraw(amount)

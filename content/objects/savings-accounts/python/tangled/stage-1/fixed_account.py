from account import Account


class FixedAccount(Account):
    def withdraw(self, amount: int) -> None:
        raise RuntimeError("This account is fixed")

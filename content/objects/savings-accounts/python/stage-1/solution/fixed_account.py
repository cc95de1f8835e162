from account import Account


class FixedAccount(Account):
    def available(self) -> int:
        return 0

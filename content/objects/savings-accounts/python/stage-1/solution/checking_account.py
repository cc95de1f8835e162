from account import Account


class CheckingAccount(Account):
    monthly_fee = 2

    def available(self) -> int:
        return self.balance

from account import Account

LIMIT = 20


class ChildAccount(Account):
    def available(self) -> int:
        return min(self.balance, LIMIT)

from checking_account import CheckingAccount

LIMIT = 20


class ChildAccount(CheckingAccount):
    def available(self) -> int:
        return min(self.balance, LIMIT)

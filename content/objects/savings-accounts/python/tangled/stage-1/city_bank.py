from account import Account
from bank import Bank
from fixed_account import FixedAccount
from kind import Kind


class CityBank(Bank):
    def __init__(self) -> None:
        self.accounts: dict[str, Account] = {}

    def open(self, owner: str, kind: Kind) -> None:
        if kind == Kind.FIXED:
            self.accounts[owner] = FixedAccount()
        else:
            self.accounts[owner] = Account()

    def deposit(self, owner: str, amount: int) -> None:
        self.accounts[owner].deposit(amount)

    def withdraw(self, owner: str, amount: int) -> bool:
        account = self.accounts[owner]
        if isinstance(account, FixedAccount):
            return False
        if account.balance < amount:
            return False
        account.withdraw(amount)
        return True

    def transfer(self, sender: str, recipient: str, amount: int) -> bool:
        account = self.accounts[sender]
        if isinstance(account, FixedAccount):
            return False
        if account.balance < amount:
            return False
        account.withdraw(amount)
        self.accounts[recipient].deposit(amount)
        return True

    def end_month(self) -> None:
        for account in self.accounts.values():
            if not isinstance(account, FixedAccount):
                account.withdraw(min(2, account.balance))

    def balance(self, owner: str) -> int:
        return self.accounts[owner].balance

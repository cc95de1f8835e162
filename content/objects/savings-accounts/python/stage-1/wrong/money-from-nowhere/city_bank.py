from account import Account
from bank import Bank
from checking_account import CheckingAccount
from fixed_account import FixedAccount
from kind import Kind

ACCOUNT_TYPES: dict[Kind, type[Account]] = {
    Kind.CHECKING: CheckingAccount,
    Kind.FIXED: FixedAccount,
}


class CityBank(Bank):
    def __init__(self) -> None:
        self._accounts: dict[str, Account] = {}

    def open(self, owner: str, kind: Kind) -> None:
        self._accounts[owner] = ACCOUNT_TYPES[kind]()

    def deposit(self, owner: str, amount: int) -> None:
        self._accounts[owner].deposit(amount)

    def withdraw(self, owner: str, amount: int) -> bool:
        return self._accounts[owner].withdraw(amount)

    def transfer(self, sender: str, recipient: str, amount: int) -> bool:
        paid = self.withdraw(sender, amount)
        self.deposit(recipient, amount)
        return paid

    def end_month(self) -> None:
        for account in self._accounts.values():
            account.end_month()

    def balance(self, owner: str) -> int:
        return self._accounts[owner].balance

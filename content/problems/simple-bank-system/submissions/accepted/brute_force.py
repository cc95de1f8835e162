class Bank:
    def __init__(self, balance: list[int]):
        self._initial = balance
        self._ledger: list[tuple[int, int]] = []  # (account, change)

    def transfer(self, account1: int, account2: int, money: int) -> bool:
        if account2 > len(self._initial):
            return False
        return self.withdraw(account1, money) and self.deposit(account2, money)

    def deposit(self, account: int, money: int) -> bool:
        if account > len(self._initial):
            return False
        self._ledger.append((account, money))
        return True

    def withdraw(self, account: int, money: int) -> bool:
        changes = sum(change for owner, change in self._ledger if owner == account)
        if account > len(self._initial) or self._initial[account - 1] + changes < money:
            return False
        self._ledger.append((account, -money))
        return True

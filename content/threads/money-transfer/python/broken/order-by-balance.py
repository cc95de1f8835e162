# Orders the locks by balance. Balances change, so two threads can disagree on the order.
from threading import RLock


class Bank:
    def __init__(self, accounts, balance):
        self.money = [balance] * accounts
        self.locks = [RLock() for _ in range(accounts)]

    def transfer(self, source, target, amount):
        a, b = sorted((source, target), key=lambda i: (self.balance(i), i))
        with self.locks[a], self.locks[b]:
            if self.money[source] < amount:
                return False
            self.money[source] -= amount
            self.money[target] += amount
            return True

    def balance(self, account):
        with self.locks[account]:
            return self.money[account]

from contextlib import ExitStack
from dataclasses import dataclass, field
from threading import Lock
@dataclass(eq=False)
class Account:
    balance: int
    lock: object = field(default_factory=Lock)
class Bank:
    def __init__(self, accounts, balance):
        self.accounts = [Account(balance) for _ in range(accounts)]
    def transfer(self, source, target, amount):
        a, b = self.accounts[source], self.accounts[target]
        with ExitStack() as stack:
            for account in sorted([a] if a is b else [a, b], key=id):
                stack.enter_context(account.lock)
            if a.balance < amount:
                return False
            a.balance -= amount
            b.balance += amount
            return True
    def balance(self, account):
        a = self.accounts[account]
        with a.lock:
            return a.balance

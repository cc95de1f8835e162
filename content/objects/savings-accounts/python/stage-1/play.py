from acts import Acts, create, returned, says
from bank import Bank
from kind import Kind


class Play(Acts):
    def __init__(self, setup):
        self.bank = create("CityBank", Bank)

    @says(r"(\w+) opens a (\w+) account")
    def open(self, owner, kind):
        self.bank.open(owner, Kind[kind.upper()])

    @says(r"(\w+) deposits (\d+)")
    def deposit(self, owner, amount):
        self.bank.deposit(owner, int(amount))

    @says(r"(\w+) (?P<outcome>withdraws|can't withdraw) (\d+)")
    def withdraw(self, owner, amount):
        paid = returned("withdraw", self.bank.withdraw(owner, int(amount)), bool)
        return "withdraws" if paid else "can't withdraw"

    @says(r"(\w+) (?P<outcome>sends|can't send) (\w+) (\d+)")
    def send(self, sender, recipient, amount):
        paid = returned("transfer", self.bank.transfer(sender, recipient, int(amount)), bool)
        return "sends" if paid else "can't send"

    @says(r"The month ends")
    def end_month(self):
        self.bank.end_month()

    @says(r"(\w+) has (?P<outcome>-?\d+)")
    def balance(self, owner):
        return "%d" % returned("balance", self.bank.balance(owner), int)

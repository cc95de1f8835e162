from acts import Acts, create, returned, says
from outbox import Outbox
from warehouse import Warehouse


class Play(Acts):
    def __init__(self, setup):
        self.sent = []
        self.warehouse = create("Depot", Warehouse, outbox=Outbox(self.sent.append))

    @says(r"(\d+) (\w+) arrive")
    def arrive(self, count, product):
        self.warehouse.arrive(product, int(count))

    @says(r"(\d+) (\w+) (?P<outcome>are sold|can't be sold)")
    def sell(self, count, product):
        sold = returned("sell", self.warehouse.sell(product, int(count)), bool)
        return "are sold" if sold else "can't be sold"

    @says(r"Somebody counts (\d+) (\w+)")
    def correct(self, count, product):
        self.warehouse.correct(product, int(count))

    @says(r"The news is (?P<outcome>.+)")
    def news(self):
        news = ", ".join(self.sent) or "nothing"
        self.sent.clear()
        return news

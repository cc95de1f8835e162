from outbox import Outbox
from warehouse import Warehouse


class Depot(Warehouse):
    def __init__(self, outbox: Outbox) -> None:
        self.outbox = outbox
        self.stock: dict[str, int] = {}

    def arrive(self, product: str, count: int) -> None:
        before = self.stock.get(product, 0)
        self.stock[product] = before + count
        if before == 0:
            self.outbox.send("website", f"{product} available")
        if before <= 20 and before + count > 20:
            self.outbox.send("storage", f"make room for {product}")

    def sell(self, product: str, count: int) -> bool:
        before = self.stock.get(product, 0)
        if before < count:
            return False
        self.stock[product] = before - count
        if before - count == 0:
            self.outbox.send("website", f"{product} sold out")
        if before >= 5 and before - count < 5:
            self.outbox.send("buyer", f"order {product}")
        return True

    def correct(self, product: str, count: int) -> None:
        before = self.stock.get(product, 0)
        self.stock[product] = count
        if before == 0 and count > 0:
            self.outbox.send("website", f"{product} available")
        if before > 0 and count == 0:
            self.outbox.send("website", f"{product} sold out")
        if before >= 5 and count < 5:
            self.outbox.send("buyer", f"order {product}")
        if before <= 20 and count > 20:
            self.outbox.send("storage", f"make room for {product}")

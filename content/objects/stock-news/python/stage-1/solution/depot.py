from collections import Counter

from buyer import Buyer
from outbox import Outbox
from stock_listener import StockListener
from warehouse import Warehouse
from website import Website


class Depot(Warehouse):
    def __init__(self, outbox: Outbox) -> None:
        self._stock: Counter[str] = Counter()
        self._listeners: list[StockListener] = [
            Website(outbox),
            Buyer(outbox),
        ]

    def arrive(self, product: str, count: int) -> None:
        self._set_stock(product, self._stock[product] + count)

    def sell(self, product: str, count: int) -> bool:
        if self._stock[product] < count:
            return False
        self._set_stock(product, self._stock[product] - count)
        return True

    def correct(self, product: str, count: int) -> None:
        self._set_stock(product, count)

    def _set_stock(self, product: str, now: int) -> None:
        before = self._stock[product]
        self._stock[product] = now
        for listener in self._listeners:
            listener.stock_changed(product, before, now)

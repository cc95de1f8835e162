from dataclasses import dataclass

from outbox import Outbox
from stock_listener import StockListener

REORDER_BELOW = 5


@dataclass(frozen=True)
class Buyer(StockListener):
    outbox: Outbox

    def stock_changed(self, product: str, before: int, now: int) -> None:
        if now < REORDER_BELOW <= before:
            self.outbox.send("buyer", f"order {product}")

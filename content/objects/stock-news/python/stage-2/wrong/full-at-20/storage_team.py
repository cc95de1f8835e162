from dataclasses import dataclass

from outbox import Outbox
from stock_listener import StockListener

SHELF_SPACE = 20


@dataclass(frozen=True)
class StorageTeam(StockListener):
    outbox: Outbox

    def stock_changed(self, product: str, before: int, now: int) -> None:
        if before < SHELF_SPACE <= now:
            self.outbox.send("storage", f"make room for {product}")

from dataclasses import dataclass

from outbox import Outbox
from stock_listener import StockListener


@dataclass(frozen=True)
class Website(StockListener):
    outbox: Outbox

    def stock_changed(self, product: str, before: int, now: int) -> None:
        if before == 0 and now > 0:
            self.outbox.send("website", f"{product} available")
        elif before > 0 and now == 0:
            self.outbox.send("website", f"{product} sold out")

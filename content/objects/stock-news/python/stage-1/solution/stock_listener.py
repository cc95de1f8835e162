from typing import Protocol


class StockListener(Protocol):
    def stock_changed(self, product: str, before: int, now: int) -> None: ...

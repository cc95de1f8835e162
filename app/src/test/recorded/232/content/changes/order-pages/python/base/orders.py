from dataclasses import dataclass


class OrderError(Exception):
    """A request that the service refuses."""


@dataclass
class Order:
    id: int
    customer: str
    cents: int
    placed_at: int
    canceled: bool = False


class OrderBook:
    def __init__(self) -> None:
        self.now = 0
        self._by_id: dict[int, Order] = {}
        self._by_customer: dict[str, list[Order]] = {}

    def add(self, customer: str, cents: int, placed_at: int) -> Order:
        if cents <= 0:
            raise OrderError("amount must be positive")
        if placed_at > self.now:
            raise OrderError("time is in the future")
        order = Order(len(self._by_id) + 1, customer, cents, placed_at)
        self._by_id[order.id] = order
        self._by_customer.setdefault(customer, []).append(order)
        return order

    def cancel(self, order_id: int) -> None:
        order = self._by_id.get(order_id)
        if order is None:
            raise OrderError("unknown order")
        if order.canceled:
            raise OrderError("already canceled")
        order.canceled = True

    def history(self, customer: str) -> list[Order]:
        """Returns the customer's active orders, newest first."""
        active = [o for o in self._by_customer.get(customer, []) if not o.canceled]
        return sorted(active, key=lambda o: (o.placed_at, o.id), reverse=True)

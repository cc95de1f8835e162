from dataclasses import dataclass
from itertools import islice

from orders import Order, OrderBook, OrderError

MAX_PAGE_SIZE = 50


@dataclass(frozen=True)
class Page:
    orders: list[Order]
    next_cursor: int | None


def page_of(book: OrderBook, customer: str, size: int, cursor: int | None) -> Page:
    if not 1 <= size <= MAX_PAGE_SIZE:
        raise OrderError("bad page size")
    remaining = iter(book.history(customer))
    if cursor is not None:
        last = book.find(customer, cursor)
        if last is None:
            raise OrderError("bad cursor")
        remaining = (order for order in remaining if _follows(order, last))
    orders = list(islice(remaining, size + 1))
    if len(orders) <= size:
        return Page(orders, None)
    return Page(orders[:size], orders[size - 1].id)


def _follows(order: Order, last: Order) -> bool:
    return order.placed_at <= last.placed_at and order.id < last.id

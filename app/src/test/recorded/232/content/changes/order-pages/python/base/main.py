import re
import sys

from orders import Order, OrderBook, OrderError

SYNTAX = [
    r"place \w+ \d{1,6}",
    r"import \w+ \d{1,6} \d{1,6}",
    r"cancel \d{1,6}",
    r"history \w+",
    r"wait \d{1,6}",
]


def describe(order: Order) -> str:
    return f"order {order.id}: {order.cents} cents at {order.placed_at}"


def run(book: OrderBook, words: list[str]) -> str:
    match words:
        case ["place", customer, cents]:
            return f"order {book.add(customer, int(cents), book.now).id}"
        case ["import", customer, cents, time]:
            return f"order {book.add(customer, int(cents), int(time)).id}"
        case ["cancel", order_id]:
            book.cancel(int(order_id))
        case ["history", customer]:
            return "\n".join([*map(describe, book.history(customer)), "end"])
        case ["wait", seconds]:
            book.now += int(seconds)
    return "ok"


def main() -> None:
    book = OrderBook()
    for line in sys.stdin:
        words = line.split()
        if not words:
            continue
        if not any(re.fullmatch(form, " ".join(words), re.ASCII) for form in SYNTAX):
            print("error: bad command")
            continue
        try:
            print(run(book, words))
        except OrderError as error:
            print(f"error: {error}")


if __name__ == "__main__":
    main()

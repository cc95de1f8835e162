from item import Item

DISCOUNT_THRESHOLD = 2_000
DISCOUNT_PERCENT = 10
TAX_PERCENT = 8


def line_price(item: Item) -> int:
    return item.count * item.cents


class Bill:
    """What guests pay, in cents."""

    def __init__(self, items: list[Item]) -> None:
        self.items = tuple(items)
        subtotal = sum(line_price(item) for item in items)
        self.discount = subtotal * DISCOUNT_PERCENT // 100 if subtotal >= DISCOUNT_THRESHOLD else 0
        self.net = subtotal - self.discount
        self.tax = round(self.net * TAX_PERCENT / 100)
        self.total = self.net + self.tax

from customer import Customer
from messenger import Messenger
from shop import Shop


class OrderDesk(Shop):
    """The rules for orders. A test can pass any messenger."""

    def __init__(self, messenger: Messenger) -> None:
        self._messenger = messenger
        self._waiting: dict[int, Customer] = {}

    def place(self, order: int, customer: Customer) -> None:
        self._waiting[order] = customer
        self._messenger.tell(customer, order, "we got your order!")

    def ship(self, order: int) -> None:
        self._messenger.tell(self._waiting.pop(order), order, "your order is on its way!")

    def cancel(self, order: int) -> bool:
        customer = self._waiting.pop(order)
        if customer is None:
            return False
        self._messenger.tell(customer, order, "your order is canceled!")
        return True

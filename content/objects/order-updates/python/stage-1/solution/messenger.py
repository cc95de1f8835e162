from typing import Protocol

from customer import Customer


class Messenger(Protocol):
    def tell(self, customer: Customer, order: int, news: str) -> None:
        """Send news such as "your order is on its way!" to the customer."""

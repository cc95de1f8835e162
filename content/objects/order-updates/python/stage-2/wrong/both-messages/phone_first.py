from customer import Customer
from messenger import Messenger


class PhoneFirst(Messenger):
    """Texts everyone who left a phone number, and emails the others."""

    def __init__(self, text: Messenger, email: Messenger) -> None:
        self._text = text
        self._email = email

    def tell(self, customer: Customer, order: int, news: str) -> None:
        if customer.phone:
            self._text.tell(customer, order, news)
        self._email.tell(customer, order, news)

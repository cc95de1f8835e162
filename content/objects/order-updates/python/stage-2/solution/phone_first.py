from customer import Customer
from messenger import Messenger


class PhoneFirst(Messenger):
    """Texts everyone who left a phone number, and emails the others."""

    def __init__(self, text: Messenger, email: Messenger) -> None:
        self._text = text
        self._email = email

    def tell(self, customer: Customer, order: int, news: str) -> None:
        messenger = self._text if customer.phone else self._email
        messenger.tell(customer, order, news)

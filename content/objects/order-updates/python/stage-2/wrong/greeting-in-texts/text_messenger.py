from customer import Customer
from messenger import Messenger
from sms_gateway import SmsGateway


class TextMessenger(Messenger):
    def __init__(self, gateway: SmsGateway) -> None:
        self._gateway = gateway

    def tell(self, customer: Customer, order: int, news: str) -> None:
        self._gateway.text(customer.phone, f"Order {order}: Hi {customer.name}, {news}")

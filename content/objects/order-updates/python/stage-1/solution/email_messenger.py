from customer import Customer
from mail_server import MailServer
from messenger import Messenger


class EmailMessenger(Messenger):
    def __init__(self, server: MailServer) -> None:
        self._server = server

    def tell(self, customer: Customer, order: int, news: str) -> None:
        self._server.deliver(customer.email, f"Order {order}", f"Hi {customer.name}, {news}")

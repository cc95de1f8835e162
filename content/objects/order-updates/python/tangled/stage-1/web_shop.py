from customer import Customer
from mail_server import MailServer
from shop import Shop


class WebShop(Shop):
    def __init__(self, mail: MailServer) -> None:
        self.mail = mail
        self.customers: dict[int, Customer] = {}
        self.states: dict[int, str] = {}

    def place(self, order: int, customer: Customer) -> None:
        self.customers[order] = customer
        self.states[order] = "placed"
        hi = f"Hi {customer.name}, "
        self.mail.deliver(customer.email, f"Order {order}", hi + "we got your order!")

    def ship(self, order: int) -> None:
        self.states[order] = "shipped"
        customer = self.customers[order]
        hi = f"Hi {customer.name}, "
        self.mail.deliver(customer.email, f"Order {order}", hi + "your order is on its way!")

    def cancel(self, order: int) -> bool:
        if self.states[order] != "placed":
            return False
        self.states[order] = "canceled"
        customer = self.customers[order]
        hi = f"Hi {customer.name}, "
        self.mail.deliver(customer.email, f"Order {order}", hi + "your order is canceled!")
        return True

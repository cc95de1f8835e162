from customer import Customer
from mail_server import MailServer
from shop import Shop
from sms_gateway import SmsGateway


class WebShop(Shop):
    def __init__(self, mail: MailServer, sms: SmsGateway) -> None:
        self.mail = mail
        self.sms = sms
        self.customers: dict[int, Customer] = {}
        self.states: dict[int, str] = {}

    def place(self, order: int, customer: Customer) -> None:
        self.customers[order] = customer
        self.states[order] = "placed"
        if not customer.phone:
            hi = f"Hi {customer.name}, "
            self.mail.deliver(customer.email, f"Order {order}", hi + "we got your order!")
        else:
            self.sms.text(customer.phone, f"Order {order}: we got your order!")

    def ship(self, order: int) -> None:
        self.states[order] = "shipped"
        customer = self.customers[order]
        if not customer.phone:
            hi = f"Hi {customer.name}, "
            self.mail.deliver(customer.email, f"Order {order}", hi + "your order is on its way!")
        else:
            self.sms.text(customer.phone, f"Order {order}: your order is on its way!")

    def cancel(self, order: int) -> bool:
        if self.states[order] != "placed":
            return False
        self.states[order] = "canceled"
        customer = self.customers[order]
        if not customer.phone:
            hi = f"Hi {customer.name}, "
            self.mail.deliver(customer.email, f"Order {order}", hi + "your order is canceled!")
        else:
            self.sms.text(customer.phone, f"Order {order}: your order is canceled!")
        return True

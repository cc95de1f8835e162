from acts import Acts, create, returned, says
from customer import Customer
from mail_server import MailServer
from shop import Shop
from sms_gateway import SmsGateway


class Play(Acts):
    def __init__(self, setup):
        self.sent = []
        self.shop = create(
            "WebShop", Shop, mail=MailServer(self.sent.append), sms=SmsGateway(self.sent.append)
        )

    @says(r"(\w+) places order (\d+)( and leaves a phone number)?")
    def place(self, name, order, phone):
        self.shop.place(
            int(order), Customer(name, f"{name.lower()}@example.com", "555-0101" if phone else "")
        )

    @says(r"Order (\d+) ships")
    def ship(self, order):
        self.shop.ship(int(order))

    @says(r"Order (\d+) (?P<outcome>is canceled|can't be canceled)")
    def cancel(self, order):
        canceled = returned("cancel", self.shop.cancel(int(order)), bool)
        return "is canceled" if canceled else "can't be canceled"

    @says(r"The last message is (?P<outcome>.+)")
    def last(self):
        return self.sent[-1] if self.sent else "missing"

    @says(r"(?P<outcome>\d+) messages were sent")
    def count(self):
        return str(len(self.sent))

from email_messenger import EmailMessenger
from mail_server import MailServer
from order_desk import OrderDesk
from phone_first import PhoneFirst
from sms_gateway import SmsGateway
from text_messenger import TextMessenger


class WebShop(OrderDesk):
    """Connects the rules to our provider."""

    def __init__(self, mail: MailServer, sms: SmsGateway) -> None:
        super().__init__(PhoneFirst(TextMessenger(sms), EmailMessenger(mail)))

from email_messenger import EmailMessenger
from mail_server import MailServer
from order_desk import OrderDesk


class WebShop(OrderDesk):
    """Connects the rules to our provider."""

    def __init__(self, mail: MailServer) -> None:
        super().__init__(EmailMessenger(mail))

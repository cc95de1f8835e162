from collections.abc import Callable


class MailServer:
    """Belongs to our provider."""

    def __init__(self, network: Callable[[str], None]) -> None:
        self._network = network

    def deliver(self, address: str, subject: str, text: str) -> None:
        self._network(f"an email to {address}: {subject}: {text}")

from collections.abc import Callable


class SmsGateway:
    """Belongs to our provider."""

    def __init__(self, network: Callable[[str], None]) -> None:
        self._network = network

    def text(self, phone: str, text: str) -> None:
        self._network(f"a text to {phone}: {text}")

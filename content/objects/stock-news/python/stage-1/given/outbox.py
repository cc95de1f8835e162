from collections.abc import Callable


class Outbox:
    """Delivers messages to people and systems."""

    def __init__(self, network: Callable[[str], None]) -> None:
        self._network = network

    def send(self, to: str, message: str) -> None:
        self._network(f"{to}: {message}")

from typing import Protocol


class Device(Protocol):
    def state(self) -> str: ...

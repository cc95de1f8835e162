from device import Device


class Lock(Device):
    def __init__(self) -> None:
        self.open = True

    def open(self) -> None:
        self.open = True

    def close(self) -> None:
        self.open = False

    def state(self) -> str:
        return "open" if self.open else "closed"

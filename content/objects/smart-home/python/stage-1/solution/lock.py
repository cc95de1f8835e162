from device import Device


class Lock(Device):
    def __init__(self) -> None:
        self._open = True

    def open(self) -> None:
        self._open = True

    def close(self) -> None:
        self._open = False

    def state(self) -> str:
        return "open" if self._open else "closed"

from device import Device


class Lock(Device):
    def __init__(self) -> None:
        self._open = True

    def turn_on(self) -> None:
        pass

    def turn_off(self) -> None:
        pass

    def heat_to(self, degrees: int) -> None:
        pass

    def open(self) -> None:
        self._open = True

    def close(self) -> None:
        self._open = False

    def roll_up(self) -> None:
        pass

    def roll_down(self) -> None:
        pass

    def state(self) -> str:
        return "open" if self._open else "closed"

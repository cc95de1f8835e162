from device import Device


class Blind(Device):
    def __init__(self) -> None:
        self._down = False

    def roll_up(self) -> None:
        self._down = False

    def roll_down(self) -> None:
        self._down = True

    def state(self) -> str:
        return "down" if self._down else "up"

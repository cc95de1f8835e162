from device import Device


class Blind(Device):
    def __init__(self) -> None:
        self._down = False

    def turn_on(self) -> None:
        pass

    def turn_off(self) -> None:
        pass

    def heat_to(self, degrees: int) -> None:
        pass

    def open(self) -> None:
        pass

    def close(self) -> None:
        pass

    def roll_up(self) -> None:
        self._down = False

    def roll_down(self) -> None:
        self._down = True

    def state(self) -> str:
        return "down" if self._down else "up"

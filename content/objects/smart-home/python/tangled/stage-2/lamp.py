from device import Device


class Lamp(Device):
    def __init__(self) -> None:
        self._on = False

    def turn_on(self) -> None:
        self._on = True

    def turn_off(self) -> None:
        self._on = False

    def heat_to(self, degrees: int) -> None:
        pass

    def open(self) -> None:
        pass

    def close(self) -> None:
        pass

    def roll_up(self) -> None:
        pass

    def roll_down(self) -> None:
        pass

    def state(self) -> str:
        return "on" if self._on else "off"

from device import Device


class Heater(Device):
    def __init__(self) -> None:
        self._degrees = 21

    def turn_on(self) -> None:
        pass

    def turn_off(self) -> None:
        pass

    def heat_to(self, degrees: int) -> None:
        self._degrees = degrees

    def open(self) -> None:
        pass

    def close(self) -> None:
        pass

    def roll_up(self) -> None:
        pass

    def roll_down(self) -> None:
        pass

    def state(self) -> str:
        return f"at {self._degrees} degrees"

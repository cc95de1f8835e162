from device import Device


class Heater(Device):
    def __init__(self) -> None:
        self._degrees = 21

    def heat_to(self, degrees: int) -> None:
        self._degrees = degrees

    def state(self) -> str:
        return f"at {self._degrees} degrees"

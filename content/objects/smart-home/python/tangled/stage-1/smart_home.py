from device import Device
from heater import Heater
from home import Home
from kind import Kind
from lamp import Lamp
from lock import Lock


class SmartHome(Home):
    def __init__(self) -> None:
        self.devices: dict[str, Device] = {}
        self.somebody_home = True

    def add(self, name: str, kind: Kind) -> None:
        if kind == Kind.LAMP:
            self.devices[name] = Lamp()
        elif kind == Kind.HEATER:
            self.devices[name] = Heater()
        else:
            self.devices[name] = Lock()

    def everyone_leaves(self) -> None:
        self.somebody_home = False
        for device in self.devices.values():
            device.turn_off()
            device.heat_to(16)
            device.close()

    def somebody_comes_home(self) -> None:
        self.somebody_home = True
        for device in self.devices.values():
            device.heat_to(21)
            device.open()

    def sun_sets(self) -> None:
        for device in self.devices.values():
            if self.somebody_home:
                device.turn_on()

    def sun_rises(self) -> None:
        for device in self.devices.values():
            device.turn_off()

    def state(self, name: str) -> str:
        return self.devices[name].state()

from typing import TypeVar

from device import Device
from heater import Heater
from home import Home
from kind import Kind
from lamp import Lamp
from lock import Lock

D = TypeVar("D", bound=Device)

DEVICE_TYPES: dict[Kind, type[Device]] = {
    Kind.LAMP: Lamp,
    Kind.HEATER: Heater,
    Kind.LOCK: Lock,
}


class SmartHome(Home):
    def __init__(self) -> None:
        self._devices: dict[str, Device] = {}
        self._somebody_home = True

    def add(self, name: str, kind: Kind) -> None:
        self._devices[name] = DEVICE_TYPES[kind]()

    def everyone_leaves(self) -> None:
        self._somebody_home = False
        for lamp in self._all(Lamp):
            lamp.turn_off()
        for heater in self._all(Heater):
            heater.heat_to(16)
        for lock in self._all(Lock):
            lock.close()

    def somebody_comes_home(self) -> None:
        self._somebody_home = True
        for heater in self._all(Heater):
            heater.heat_to(21)
        for lock in self._all(Lock):
            lock.open()

    def sun_sets(self) -> None:
        for lamp in self._all(Lamp):
            lamp.turn_on()

    def sun_rises(self) -> None:
        for lamp in self._all(Lamp):
            lamp.turn_off()

    def state(self, name: str) -> str:
        return self._devices[name].state()

    def _all(self, device_type: type[D]) -> list[D]:
        return [device for device in self._devices.values() if isinstance(device, device_type)]

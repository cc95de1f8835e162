from carrier import Carrier
from counter import Counter
from courier import Courier
from letter import Letter
from locker import Locker
from service import Service


class PostOffice(Counter):
    def __init__(self) -> None:
        self._carriers: dict[Service, Carrier] = {
            Service.LOCKER: Locker(),
            Service.COURIER: Courier(),
            Service.LETTER: Letter(),
        }

    def accepts(self, service: Service, grams: int) -> bool:
        return grams <= self._carriers[service].max_grams

    def price(self, service: Service, grams: int) -> int:
        return self._carriers[service].price(grams)

    def days(self, service: Service, grams: int) -> int:
        return self._carriers[service].days(grams)

    def cheapest(self, grams: int) -> Service | None:
        options = [service for service in self._carriers if self.accepts(service, grams)]
        return min(options, key=lambda service: self.price(service, grams), default=None)

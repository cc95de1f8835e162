from counter import Counter
from service import Service


class PostOffice(Counter):
    def accepts(self, service: Service, grams: int) -> bool:
        if service == Service.LOCKER:
            return grams <= 5000
        elif service == Service.LETTER:
            return grams <= 500
        else:
            return grams <= 30000

    def price(self, service: Service, grams: int) -> int:
        if service == Service.LOCKER:
            return 300
        elif service == Service.LETTER:
            return 150
        else:
            price = 500
            for _ in range(0, grams, 1000):
                price += 100
            return price

    def days(self, service: Service, grams: int) -> int:
        if service == Service.LOCKER:
            return 3
        elif service == Service.LETTER:
            return 4
        elif grams > 10000:
            return 2
        else:
            return 1

    def cheapest(self, grams: int) -> Service | None:
        if grams <= 500:
            return Service.LETTER
        elif grams <= 5000:
            return Service.LOCKER
        elif grams <= 30000:
            return Service.COURIER
        else:
            return None

from carrier import Carrier


class Locker(Carrier):
    max_grams = 5_000

    def price(self, grams: int) -> int:
        return 300

    def days(self, grams: int) -> int:
        return 3

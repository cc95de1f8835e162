from carrier import Carrier


class Letter(Carrier):
    max_grams = 500

    def price(self, grams: int) -> int:
        return 150

    def days(self, grams: int) -> int:
        return 3

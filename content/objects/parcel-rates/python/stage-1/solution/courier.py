import math

from carrier import Carrier

HEAVY_GRAMS = 10_000


class Courier(Carrier):
    max_grams = 30_000

    def price(self, grams: int) -> int:
        return 500 + 100 * math.ceil(grams / 1_000)

    def days(self, grams: int) -> int:
        return 2 if grams > HEAVY_GRAMS else 1

# Wrong: writes 400 as `CCCC` instead of `CD`.
VALUES = [1000, 900, 500, 100, 90, 50, 40, 10, 9, 5, 4, 1]
SYMBOLS = ["M", "CM", "D", "C", "XC", "L", "XL", "X", "IX", "V", "IV", "I"]


class Solution:
    def int_to_roman(self, num: int) -> str:
        parts = []
        for value, symbol in zip(VALUES, SYMBOLS):
            count, num = divmod(num, value)
            parts.append(symbol * count)
        return "".join(parts)

# Wrong: never repeats a symbol, so 3 becomes `I`.
VALUES = [1000, 900, 500, 400, 100, 90, 50, 40, 10, 9, 5, 4, 1]
SYMBOLS = ["M", "CM", "D", "CD", "C", "XC", "L", "XL", "X", "IX", "V", "IV", "I"]


class Solution:
    def int_to_roman(self, num: int) -> str:
        parts = []
        for value, symbol in zip(VALUES, SYMBOLS):
            count, num = divmod(num, value)
            if count:
                parts.append(symbol)
        return "".join(parts)

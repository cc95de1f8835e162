# Wrong: writes 99 as `IC` and 49 as `IL`.
VALUES = [1000, 900, 500, 400, 100, 99, 90, 50, 49, 40, 10, 9, 5, 4, 1]
SYMBOLS = ["M", "CM", "D", "CD", "C", "IC", "XC", "L", "IL", "XL", "X", "IX", "V", "IV", "I"]


class Solution:
    def int_to_roman(self, num: int) -> str:
        parts = []
        for value, symbol in zip(VALUES, SYMBOLS):
            count, num = divmod(num, value)
            parts.append(symbol * count)
        return "".join(parts)

HUNDREDS = ["", "C", "CC", "CCC", "CD", "D", "DC", "DCC", "DCCC", "CM"]
TENS = ["", "X", "XX", "XXX", "XL", "L", "LX", "LXX", "LXXX", "XC"]
ONES = ["", "I", "II", "III", "IV", "V", "VI", "VII", "VIII", "IX"]


class Solution:
    def int_to_roman(self, num: int) -> str:
        thousands = "M" * (num // 1000)
        return thousands + HUNDREDS[num // 100 % 10] + TENS[num // 10 % 10] + ONES[num % 10]

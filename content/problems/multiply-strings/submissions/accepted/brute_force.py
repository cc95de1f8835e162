from itertools import zip_longest


class Solution:
    def multiply(self, num1: str, num2: str) -> str:
        total = "0"
        for digit in num2:
            total += "0"
            for _ in range(int(digit)):
                total = self._add(total, num1)
        return total.lstrip("0") or "0"

    def _add(self, a: str, b: str) -> str:
        digits = []
        carry = 0
        for x, y in zip_longest(reversed(a), reversed(b), fillvalue="0"):
            carry, digit = divmod(carry + int(x) + int(y), 10)
            digits.append(str(digit))
        if carry:
            digits.append("1")
        return "".join(reversed(digits))

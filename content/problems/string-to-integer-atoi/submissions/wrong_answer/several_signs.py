# Wrong: accepts more than one sign before the digits.
class Solution:
    def my_atoi(self, s: str) -> int:
        i = 0
        while s.startswith(" ", i):
            i += 1
        sign = -1 if s.startswith("-", i) else 1
        while s.startswith(("+", "-"), i):
            i += 1
        value = 0
        while i < len(s) and s[i].isdigit():
            value = max(-(2**31), min(2**31 - 1, value * 10 + sign * int(s[i])))
            i += 1
        return value

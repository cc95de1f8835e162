import sys


class Solution:
    def add_strings(self, num1: str, num2: str) -> str:
        sys.set_int_max_str_digits(0)  # lifts the default limit of 4,300 digits
        return str(int(num1) + int(num2))

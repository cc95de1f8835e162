import re
from operator import add, floordiv, mul, sub


# Wrong: applies all operators from left to right, ignoring precedence.
class Solution:
    def calculate(self, s: str) -> int:
        operations = {"+": add, "-": sub, "*": mul, "/": floordiv}
        result = 0
        for operator, digits in re.findall(r"([-+*/]) *(\d+)", "+" + s):
            result = operations[operator](result, int(digits))
        return result

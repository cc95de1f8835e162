from operator import add, floordiv, mul, sub

# Both sides of a division are nonnegative, so rounding down is right.
OPERATIONS = {"+": add, "-": sub, "*": mul, "/": floordiv}


class Solution:
    def calculate(self, s: str) -> int:
        """Splits the expression at the operator that applies last."""
        split = max(s.rfind("+"), s.rfind("-"))
        if split < 0:
            split = max(s.rfind("*"), s.rfind("/"))
        if split < 0:
            return int(s)
        left = self.calculate(s[:split])
        right = self.calculate(s[split + 1 :])
        return OPERATIONS[s[split]](left, right)

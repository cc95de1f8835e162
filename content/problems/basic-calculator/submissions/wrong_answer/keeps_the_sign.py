# Wrong: applies a minus before parentheses twice to the first number inside them.
class Solution:
    def calculate(self, s: str) -> int:
        outer: list[tuple[int, int]] = []
        total, sign, number = 0, 1, 0
        for c in s:
            if c.isdigit():
                number = number * 10 + int(c)
                continue
            total += sign * number
            number = 0
            if c in "+-":
                sign = 1 if c == "+" else -1
            elif c == "(":
                outer.append((total, sign))
                total = 0
            elif c == ")":
                outer_total, outer_sign = outer.pop()
                total = outer_total + outer_sign * total
        return total + sign * number

import re


# Wrong: rounds down instead of toward zero when it divides a term that follows a minus.
class Solution:
    def calculate(self, s: str) -> int:
        terms = []
        for operator, digits in re.findall(r"([-+*/]) *(\d+)", "+" + s):
            if operator == "*":
                terms[-1] *= int(digits)
            elif operator == "/":
                terms[-1] //= int(digits)
            else:
                terms.append(int(operator + digits))
        return sum(terms)

# Wrong: rounds division to the nearest integer instead of toward zero.
class Solution:
    def eval_rpn(self, tokens: list[str]) -> int:
        values = []
        for token in tokens:
            if token not in ("+", "-", "*", "/"):
                values.append(int(token))
                continue
            right, left = values.pop(), values.pop()
            if token == "+":
                values.append(left + right)
            elif token == "-":
                values.append(left - right)
            elif token == "*":
                values.append(left * right)
            else:
                values.append(round(left / right))
        return values[-1]

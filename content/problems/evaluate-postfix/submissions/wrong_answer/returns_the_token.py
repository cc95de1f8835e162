# Wrong: doesn't return an integer when the expression is a single number.
class Solution:
    def eval_rpn(self, tokens: list[str]) -> int:
        values = []
        for token in tokens:
            if token not in ("+", "-", "*", "/"):
                values.append(token)
                continue
            right, left = int(values.pop()), int(values.pop())
            if token == "+":
                values.append(left + right)
            elif token == "-":
                values.append(left - right)
            elif token == "*":
                values.append(left * right)
            else:
                values.append(int(left / right))
        return values[-1]

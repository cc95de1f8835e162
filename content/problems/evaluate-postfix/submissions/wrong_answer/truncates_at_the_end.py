# Wrong: truncates only the final result instead of every division.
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
                values.append(left / right)
        return int(values[-1])

import operator

OPERATORS = {"+": operator.add, "-": operator.sub, "*": operator.mul}


# Wrong: mistakes a negative number for an operator.
class Solution:
    def eval_rpn(self, tokens: list[str]) -> int:
        values: list[int] = []
        for token in tokens:
            if token.isdigit():
                values.append(int(token))
                continue
            right = values.pop()
            left = values.pop()
            if token in OPERATORS:
                values.append(OPERATORS[token](left, right))
            else:
                quotient = abs(left) // abs(right)
                values.append(quotient if (left < 0) == (right < 0) else -quotient)
        return values.pop()

import operator

OPERATORS = {"+": operator.add, "-": operator.sub, "*": operator.mul, "/": operator.floordiv}


# Wrong: rounds division down instead of toward zero.
class Solution:
    def eval_rpn(self, tokens: list[str]) -> int:
        values: list[int] = []
        for token in tokens:
            if token in OPERATORS:
                right = values.pop()
                values.append(OPERATORS[token](values.pop(), right))
            else:
                values.append(int(token))
        return values.pop()

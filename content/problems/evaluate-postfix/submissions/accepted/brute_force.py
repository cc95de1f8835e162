from operator import add, mul, sub


def divide(left: int, right: int) -> int:
    """Rounds toward zero, unlike //."""
    quotient = abs(left) // abs(right)
    return quotient if (left < 0) == (right < 0) else -quotient


OPERATIONS = {"+": add, "-": sub, "*": mul, "/": divide}


class Solution:
    def eval_rpn(self, tokens: list[str]) -> int:
        rest = tokens.copy()
        while len(rest) > 1:
            at = next(i for i, token in enumerate(rest) if token in OPERATIONS)
            result = OPERATIONS[rest[at]](int(rest[at - 2]), int(rest[at - 1]))
            rest[at - 2 : at + 1] = [str(result)]
        return int(rest[0])

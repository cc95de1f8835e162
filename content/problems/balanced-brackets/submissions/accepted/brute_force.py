from itertools import product


class Solution:
    def balanced_brackets(self, pairs: int, depth: int) -> list[str]:
        def is_valid(trace: tuple[str, ...]) -> bool:
            opened = 0
            for bracket in trace:
                opened += 1 if bracket == "(" else -1
                if not 0 <= opened <= depth:
                    return False
            return opened == 0

        return ["".join(trace) for trace in product("()", repeat=2 * pairs) if is_valid(trace)]

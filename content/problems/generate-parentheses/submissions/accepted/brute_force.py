from itertools import product


class Solution:
    def generate_parenthesis(self, n: int) -> list[str]:
        result = []
        for text in product("()", repeat=2 * n):
            depth = 0
            for bracket in text:
                depth += 1 if bracket == "(" else -1
                if depth < 0:
                    break
            if depth == 0:
                result.append("".join(text))
        return result

# Wrong: ignores a closing bracket that doesn't match instead of returning `false`.
class Solution:
    def is_valid(self, s: str) -> bool:
        closing = {"(": ")", "[": "]", "{": "}"}
        expected: list[str] = []
        for c in s:
            if c in closing:
                expected.append(closing[c])
            elif expected and expected[-1] == c:
                expected.pop()
        return not expected

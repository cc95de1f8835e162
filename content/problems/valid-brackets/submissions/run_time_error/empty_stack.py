# Wrong: crashes on a closing bracket when no bracket is open.
class Solution:
    def is_valid(self, s: str) -> bool:
        closing = {"(": ")", "[": "]", "{": "}"}
        expected: list[str] = []
        for c in s:
            if c in closing:
                expected.append(closing[c])
            elif c in ")]}" and expected.pop() != c:
                return False
        return not expected

# Wrong: rejects a sign after an uppercase `E`.
class Solution:
    def is_number(self, s: str) -> bool:
        has_digit = has_dot = has_exponent = False
        for i, c in enumerate(s):
            if c.isdigit():
                has_digit = True
            elif c == "." and not has_dot and not has_exponent:
                has_dot = True
            elif c in "eE" and has_digit and not has_exponent:
                has_exponent = True
                has_digit = False
            elif c in "+-":
                if i > 0 and s[i - 1] != "e":
                    return False
            else:
                return False
        return has_digit

# Wrong: lets a `*` close a `(` that comes after it.
class Solution:
    def check_valid_string(self, s: str) -> bool:
        lowest = highest = 0
        for character in s:
            lowest += 1 if character == "(" else -1
            highest += -1 if character == ")" else 1
            if highest < 0:
                return False
        return lowest <= 0

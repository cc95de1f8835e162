# Wrong: expects the second half to mirror the first, so it rejects `()[]`.
class Solution:
    def is_valid(self, s: str) -> bool:
        brackets = [c for c in s if c in "()[]{}"]
        partner = dict(zip("([{", ")]}"))
        return all(partner.get(a) == b for a, b in zip(brackets, reversed(brackets[len(brackets) // 2 :])))

# Wrong: rejects even a single matching pair, such as `()`.
class Solution:
    def is_valid(self, s: str) -> bool:
        opening = {")": "(", "]": "[", "}": "{"}
        stack: list[str] = []
        for bracket in s:
            if bracket not in opening:
                stack.append(bracket)
            elif not stack or stack[-1] != opening[bracket]:
                return False
        return not stack

# Wrong: returns `true` at the first matching pair, without checking the rest.
class Solution:
    def is_valid(self, s: str) -> bool:
        opening = {")": "(", "]": "[", "}": "{"}
        stack: list[str] = []
        for bracket in s:
            if bracket not in opening:
                stack.append(bracket)
            elif stack and stack[-1] == opening[bracket]:
                return True
            else:
                return False
        return not stack

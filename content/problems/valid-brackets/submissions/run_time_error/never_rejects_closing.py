# Wrong: skips a closing bracket of the wrong kind, and crashes on one when nothing is open.
class Solution:
    def is_valid(self, s: str) -> bool:
        opening = {")": "(", "]": "[", "}": "{"}
        stack: list[str] = []
        for bracket in s:
            if bracket not in opening:
                stack.append(bracket)
            elif stack[-1] == opening[bracket]:
                stack.pop()
        return not stack

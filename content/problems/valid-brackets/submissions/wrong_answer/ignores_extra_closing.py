# Wrong: ignores a closing bracket when no bracket is open.
class Solution:
    def is_valid(self, s: str) -> bool:
        opening = {")": "(", "]": "[", "}": "{"}
        stack: list[str] = []
        for bracket in s:
            if bracket not in opening:
                stack.append(bracket)
            elif stack and stack[-1] == opening[bracket]:
                stack.pop()
            elif stack:
                return False
        return not stack

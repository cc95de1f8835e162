# Wrong: matches a closing bracket with the oldest open bracket instead of the most recent.
class Solution:
    def is_valid(self, s: str) -> bool:
        opening = {")": "(", "]": "[", "}": "{"}
        stack: list[str] = []
        for bracket in s:
            if bracket not in opening:
                stack.append(bracket)
            elif stack and stack[0] == opening[bracket]:
                stack.pop(0)
            else:
                return False
        return not stack

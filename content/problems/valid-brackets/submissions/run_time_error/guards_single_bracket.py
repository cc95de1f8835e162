# Wrong: handles a single bracket, but otherwise crashes on a closing bracket when nothing is open.
class Solution:
    def is_valid(self, s: str) -> bool:
        if len(s) == 1:
            return False
        opening = {")": "(", "]": "[", "}": "{"}
        stack: list[str] = []
        for bracket in s:
            if bracket not in opening:
                stack.append(bracket)
            elif stack[-1] == opening[bracket]:
                stack.pop()
            else:
                return False
        return not stack

# Wrong: accepts brackets that are never closed, as long as the length is even.
class Solution:
    def is_valid(self, s: str) -> bool:
        opening = {")": "(", "]": "[", "}": "{"}
        stack: list[str] = []
        for bracket in s:
            if bracket not in opening:
                stack.append(bracket)
            elif stack and stack[-1] == opening[bracket]:
                stack.pop()
            else:
                return False
        return len(s) % 2 == 0

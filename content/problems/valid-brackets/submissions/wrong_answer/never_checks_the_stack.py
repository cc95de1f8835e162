# Wrong: crashes on a closing bracket when nothing is open, and accepts brackets that are never
# closed.
class Solution:
    def is_valid(self, s: str) -> bool:
        opening = {")": "(", "]": "[", "}": "{"}
        stack: list[str] = []
        for bracket in s:
            if bracket not in opening:
                stack.append(bracket)
            elif stack[-1] == opening[bracket]:
                stack.pop()
            else:
                return False
        return True

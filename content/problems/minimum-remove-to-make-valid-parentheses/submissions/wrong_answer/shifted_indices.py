# Wrong: deletes characters by index, forgetting that each deletion shifts the later ones.
class Solution:
    def min_remove_to_make_valid(self, s):
        result = ""
        stack = []
        for char in s:
            if char == "(":
                stack.append(len(result))
            elif char == ")":
                if not stack:
                    continue
                stack.pop()
            result += char
        for i in stack:
            result = result[:i] + result[i + 1:]
        return result

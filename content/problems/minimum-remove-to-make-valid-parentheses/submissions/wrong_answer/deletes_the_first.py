# Wrong: deletes the leftmost opening parentheses instead of the unmatched ones.
class Solution:
    def min_remove_to_make_valid(self, s):
        kept = []
        depth = 0
        for char in s:
            if char == ")" and depth == 0:
                continue
            depth += (char == "(") - (char == ")")
            kept.append(char)
        return "".join(kept).replace("(", "", depth)

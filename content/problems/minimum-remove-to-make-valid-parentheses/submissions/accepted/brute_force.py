class Solution:
    def min_remove_to_make_valid(self, s: str) -> str:
        matched = [False] * len(s)
        for closing in range(len(s)):
            if s[closing] != ")":
                continue
            for opening in reversed(range(closing)):
                if s[opening] == "(" and not matched[opening]:
                    matched[opening] = matched[closing] = True
                    break
        return "".join(c for i, c in enumerate(s) if matched[i] or c.isalpha())

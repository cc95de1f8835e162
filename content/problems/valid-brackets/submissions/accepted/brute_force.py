class Solution:
    def is_valid(self, s: str) -> bool:
        rest = "".join(c for c in s if c in "()[]{}")
        while "()" in rest or "[]" in rest or "{}" in rest:
            rest = rest.replace("()", "").replace("[]", "").replace("{}", "")
        return not rest

import re


# Wrong: treats `pattern` as a regular expression instead of literal text.
class Solution:
    def occurrences(self, text: str, pattern: str) -> list[int]:
        try:
            return [match.start() for match in re.finditer(f"(?={pattern})", text)]
        except re.error:
            return []

# Wrong: misses an occurrence at the very end of `text`.
class Solution:
    def occurrences(self, text: str, pattern: str) -> list[int]:
        return [
            start for start in range(len(text) - len(pattern)) if text.startswith(pattern, start)
        ]

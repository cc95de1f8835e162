class Solution:
    def occurrences(self, text: str, pattern: str) -> list[int]:
        return [start for start in range(len(text)) if text.startswith(pattern, start)]

# Too slow: tests every word against each prefix.
class Solution:
    def count_by_prefix(self, words: list[str], prefixes: list[str]) -> list[int]:
        return [sum(word.startswith(prefix) for word in words) for prefix in prefixes]

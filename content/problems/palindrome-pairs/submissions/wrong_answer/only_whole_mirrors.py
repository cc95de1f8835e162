from collections import Counter


# Wrong: only pairs a word with its exact reverse, so it misses pairs with different lengths.
class Solution:
    def palindrome_pairs(self, words: list[str]) -> int:
        counts = Counter(words)
        return sum(counts[word[::-1]] - (word == word[::-1]) for word in words)

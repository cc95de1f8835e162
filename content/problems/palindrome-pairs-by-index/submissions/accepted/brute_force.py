class Solution:
    def palindrome_pairs(self, words: list[str]) -> list[list[int]]:
        pairs = []
        for i, first in enumerate(words):
            for j, second in enumerate(words):
                joined = first + second
                if i != j and joined == joined[::-1]:
                    pairs.append([i, j])
        return pairs

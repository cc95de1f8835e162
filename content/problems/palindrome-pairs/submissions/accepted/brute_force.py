from itertools import permutations


class Solution:
    def palindrome_pairs(self, words: list[str]) -> int:
        joined = (first + second for first, second in permutations(words, 2))
        return sum(text == text[::-1] for text in joined)

# Wrong: ignores extra words past the end of `pattern`.
class Solution:
    def word_pattern(self, pattern: str, s: str) -> bool:
        words = s.split()
        if len(words) < len(pattern):
            return False
        word_of = {}
        letter_of = {}
        for letter, word in zip(pattern, words):
            if word_of.setdefault(letter, word) != word:
                return False
            if letter_of.setdefault(word, letter) != letter:
                return False
        return True

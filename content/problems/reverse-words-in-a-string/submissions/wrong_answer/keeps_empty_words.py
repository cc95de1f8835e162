# Wrong: keeps the extra spaces between words.
class Solution:
    def reverse_words(self, s: str) -> str:
        return " ".join(reversed(s.strip().split(" ")))
